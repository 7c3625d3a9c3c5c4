/**
 * The Containerfile and the example CronJob. Its pod runs under a real kubelet without a control plane, so folders of the
 * host stand for its ConfigMap, Secret and claim. A real API server checks the example as it is.
 */
import { generateKeyPairSync } from "node:crypto";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { kubeletProgram, needClients, startApiServer } from "../recovery/real-clients.js";
import { etcdFolder } from "../support/etcd-binaries.js";
import { realEtcd } from "../support/real-etcd.js";
import { testAuthority } from "../support/test-certificates.js";
import { builtExecutable } from "./executable.js";
import { must } from "./execute.js";
import { project } from "./folders.js";
import { createLab, tutorialHosts } from "./lab.js";

interface PodSpec {
  readonly containers: readonly { readonly image: string }[];
  readonly volumes: readonly { readonly name: string; readonly emptyDir?: object }[];
}
interface CronJob {
  readonly spec: { readonly jobTemplate: { readonly spec: { readonly template: { readonly spec: PodSpec } } } };
}

needClients();
const example = await readFile(join(project, "examples/kubernetes/backup-cronjob.yaml"), "utf8");
const [configMap, claim, cronJob] = parseAllDocuments(example).map((document) => document.toJS() as object) as [
  { readonly data: Record<string, string> },
  object,
  CronJob,
];
const podSpec = cronJob.spec.jobTemplate.spec.template.spec;

const executable = await builtExecutable();
const lab = await createLab({ hosts: tutorialHosts.slice(0, 1), containers: true });
afterAll(() => lab.destroy());
const host = lab.host("etcd-host0");
const etcdImage = "registry.example/etcd:3.5.30";
const eventually = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 180_000, interval: 1_000 });

async function put(path: string, text: string): Promise<void> {
  await mkdir(dirname(join(host.root, path)), { recursive: true });
  await writeFile(join(host.root, path), text);
}

async function copy(folder: string, ...files: readonly string[]): Promise<void> {
  await mkdir(join(host.root, folder), { recursive: true });
  await must(["cp", "-L", ...files, join(host.root, folder)]);
}

const putPod = (name: string, spec: object): Promise<void> =>
  put(
    `etc/kubernetes/manifests/${name}.json`,
    JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name }, spec: { ...spec, hostNetwork: true } }),
  );

/** An etcd in a pod, which demands a client certificate; and the files of the example's Secret. */
async function startEtcdUnderKubelet(): Promise<void> {
  const authority = testAuthority(lab.folder);
  const pair = authority.issue("both");
  const signingKey = generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" }).toString();
  const secret = { "ca.crt": authority.ca, "client.crt": pair.cert, "client.key": pair.key };
  for (const [name, text] of Object.entries({ ...secret, "signing-key.pem": signingKey }))
    await put(`srv/secrets/${name}`, text);
  const command = [
    "etcd",
    "--data-dir=/data",
    "--listen-client-urls=https://127.0.0.1:2379",
    "--advertise-client-urls=https://127.0.0.1:2379",
    "--listen-peer-urls=http://127.0.0.1:2380",
    "--cert-file=/secrets/client.crt",
    "--key-file=/secrets/client.key",
    "--trusted-ca-file=/secrets/ca.crt",
    "--client-cert-auth",
  ];
  await putPod("etcd", {
    containers: [{ name: "etcd", image: etcdImage, command, volumeMounts: [{ name: "s", mountPath: "/secrets" }] }],
    volumes: [{ name: "s", hostPath: { path: "/srv/secrets" } }],
  });
  const programs = ["etcd", "etcdctl", "etcdutl"].map((name) => join(etcdFolder("3.5.30"), name));
  await copy("usr/local/bin", kubeletProgram, join(project, "test/lab/kubelet-setup.sh"), ...programs);
  await host.must(`sh /usr/local/bin/kubelet-setup.sh ${etcdImage}`, { timeout: 180_000 });
}

/** No registry is reached, so the base has only what the Containerfile asks for, taken from the host. */
async function buildImage(image: string): Promise<void> {
  await copy("srv/release", executable, `${executable}.licenses.txt`, join(project, "Containerfile"));
  const script = `set -e; cd /srv/release
    libraries=$(ldd quorate-*64 /bin/sh /bin/rm /bin/sleep | grep -o '/lib[^ ]*' | sort -u)
    tar --dereference -c /bin/sh /bin/rm /bin/sleep $libraries | docker import - base
    tar -c /usr/local/bin/etcd /usr/local/bin/etcd?tl | docker import - etcd-programs
    docker build -f Containerfile --build-arg ETCD_IMAGE=etcd-programs --build-arg BASE_IMAGE=base -t ${image} .
    docker save ${image} | ctr --namespace k8s.io images import --no-unpack -`;
  await host.must(script, { timeout: 300_000 });
}

/** How kubelet says that the container of the pod has ended. */
async function exitCodeOfBackup(): Promise<string> {
  const script = `require("https").get("https://${host.address}:10250/pods", { rejectUnauthorized: false }, (got) => got.pipe(process.stdout))`;
  const { stdout } = await lab.run([process.execPath, "-e", script]);
  const pods = JSON.parse(stdout) as { items: { metadata: { name: string }; status: object }[] };
  const status = JSON.stringify(pods.items.find(({ metadata }) => metadata.name.startsWith("backup"))?.status);
  return /"exitCode":(\d+)/.exec(status)?.[1] ?? status;
}

test("the pod of the CronJob stores a proven backup, without root and on a read-only file system", async () => {
  await startEtcdUnderKubelet();
  await buildImage(podSpec.containers[0]!.image);
  const login = "--cacert ca.crt --cert client.crt --key client.key";
  await eventually(() =>
    host.must(`cd /srv/secrets; etcdctl ${login} --endpoints https://127.0.0.1:2379 put /a kept`),
  ).toBe("OK\n");
  for (const [name, text] of Object.entries(configMap.data))
    await put(`srv/config/${name}`, text.replace("etcd.example", "127.0.0.1"));
  // As fsGroup leaves them.
  await host.must("cd /srv; mkdir -m 2770 backups; chgrp -R 65532 backups secrets; chmod 0440 secrets/*");
  const volumes = podSpec.volumes.map((volume) =>
    volume.emptyDir === undefined ? { name: volume.name, hostPath: { path: `/srv/${volume.name}` } } : volume,
  );
  await putPod("backup", { ...podSpec, volumes });
  await eventually(exitCodeOfBackup).toMatch(/^\d+$/);
  const log = await host.must("cat /var/log/pods/default_backup-*/backup/0.log");
  expect(await exitCodeOfBackup(), log).toBe("0");
  const quorate = (words: string): Promise<string> =>
    host.must(
      `/srv/release/quorate-*64 ${words} --vault /srv/backups/vault --signing-key /srv/secrets/signing-key.pem`,
    );
  expect(await quorate("backups --json")).toContain("provenAt");
  expect(await quorate("backup cat /a")).toContain("kept");
});

test("an API server accepts the example, and its pod under the restricted Pod Security Standard", async () => {
  const etcd = await realEtcd({ version: "3.5.30" });
  onTestFinished(() => etcd.remove());
  const files = { ca: etcd.authority!.caFile, cert: etcd.client!.certFile, key: etcd.client!.keyFile };
  const folder = join(etcd.folder, "api-server");
  await mkdir(folder);
  const request = await startApiServer(folder, { endpoints: [etcd.members[0]!.clientUrl], files });
  await eventually(() => request("/readyz")).toMatchObject({ status: 200 });
  const labels = { "pod-security.kubernetes.io/enforce": "restricted" };
  const objects = {
    "/api/v1/namespaces": { metadata: { name: "etcd", labels } },
    "/api/v1/namespaces/etcd/serviceaccounts": { metadata: { name: "default" } },
    "/api/v1/namespaces/etcd/configmaps": configMap,
    "/api/v1/namespaces/etcd/persistentvolumeclaims": claim,
    "/apis/batch/v1/namespaces/etcd/cronjobs": cronJob,
    "/api/v1/namespaces/etcd/pods": { metadata: { name: "backup" }, spec: podSpec },
  };
  for (const [path, object] of Object.entries(objects)) {
    const { status, body } = await request(`${path}?fieldValidation=Strict`, object);
    expect(status, body).toBe(201);
  }
});
