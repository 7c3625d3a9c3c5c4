/**
 * The Containerfile and the example CronJobs. Their pods run under a real kubelet without a control plane, so folders
 * of the host stand for the ConfigMap, Secret and claim. A real API server checks the examples as they are.
 */
import { generateKeyPairSync } from "node:crypto";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { kubeletProgram, needClients, startApiServer } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { realEtcd } from "../support/real-etcd.ts";
import { testAuthority } from "../support/test-certificates.ts";
import { builtExecutable } from "./executable.ts";
import { must } from "./execute.ts";
import { project } from "./folders.ts";
import { startFragmentedMembers } from "./fragmented-members.ts";
import { createLab, tutorialHosts } from "./lab.ts";

interface PodSpec {
  readonly containers: readonly { readonly image: string; readonly args: readonly string[] }[];
  readonly securityContext: object;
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
const defragJob = parse(await readFile(join(project, "examples/kubernetes/defrag-cronjob.yaml"), "utf8")) as CronJob;
const defragPod = defragJob.spec.jobTemplate.spec.template.spec;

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
  const signingKey = generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" });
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
  await copy(
    "srv/release",
    ...["", ".libatomic.so.1", ".licenses.txt"].map((ending) => executable + ending),
    join(project, "Containerfile"),
  );
  const script = `set -e; cd /srv/release
    libraries=$(ldd quorate-*64 /bin/sh /bin/rm /bin/sleep | grep -o '/lib[^ ]*' | sort -u)
    tar --dereference -c /bin/sh /bin/rm /bin/sleep $libraries | docker import - base
    tar -c /usr/local/bin/etcd /usr/local/bin/etcd?tl | docker import - etcd-programs
    docker build -f Containerfile --build-arg ETCD_IMAGE=etcd-programs --build-arg BASE_IMAGE=base \
      --build-arg ARCH=${process.arch} -t ${image} .
    docker save ${image} | ctr --namespace k8s.io images import --no-unpack -
    cp quorate-*.libatomic.so.1 libatomic.so.1`;
  await host.must(script, { timeout: 300_000 });
}

/** How kubelet says that the container of the pod has ended. */
async function exitCodeOf(pod: string): Promise<string> {
  const script = `require("https").get("https://${host.address}:10250/pods", { rejectUnauthorized: false }, (got) => got.pipe(process.stdout))`;
  const { stdout } = await lab.run([process.execPath, "-e", script]);
  const pods = JSON.parse(stdout) as { items: { metadata: { name: string }; status: object }[] };
  const status = JSON.stringify(pods.items.find(({ metadata }) => metadata.name.startsWith(pod))?.status);
  return /"exitCode":(\d+)/.exec(status)?.[1] ?? status;
}

/** Runs the pod to its end, which must be a success. @returns its log */
async function runPod(name: string, spec: PodSpec): Promise<string> {
  const volumes = spec.volumes.map((volume) =>
    "emptyDir" in volume || "hostPath" in volume
      ? volume
      : { name: volume.name, hostPath: { path: `/srv/${volume.name}` } },
  );
  await putPod(name, { ...spec, volumes });
  await eventually(() => exitCodeOf(name)).toMatch(/^\d+$/);
  const log = await host.must(`cat /var/log/pods/default_${name}-*/*/0.log`);
  expect(await exitCodeOf(name), log).toBe("0");
  return log;
}

beforeAll(async () => {
  await startEtcdUnderKubelet();
  await buildImage(podSpec.containers[0]!.image);
  // As fsGroup leaves them.
  await host.must("cd /srv; mkdir -m 2770 backups; chgrp -R 65532 backups secrets; chmod 0440 secrets/*");
}, 600_000);

test("the pod of the CronJob stores a proven backup, without root and on a read-only file system", async () => {
  const login = "--cacert ca.crt --cert client.crt --key client.key";
  await eventually(() =>
    host.must(`cd /srv/secrets; etcdctl ${login} --endpoints https://127.0.0.1:2379 put /a kept`),
  ).toBe("OK\n");
  for (const [name, text] of Object.entries(configMap.data))
    await put(`srv/config/${name}`, text.replace("etcd.example", "127.0.0.1"));
  await runPod("backup", podSpec);
  const quorate = (words: string): Promise<string> =>
    host.must(
      `/srv/release/quorate-*64 ${words} --vault /srv/backups/vault --signing-key /srv/secrets/signing-key.pem`,
    );
  expect(await quorate("backups --json")).toContain("provenAt");
  expect(await quorate("keys get --from latest /a")).toContain("kept");
});

test("the other CronJob defragments the members over its threshold, in turn and the leader last", async () => {
  const members = await startFragmentedMembers(host);
  const { leader, follower, spared } = members;
  const before = await members.files();
  // Only its share of free space keeps the third member below the threshold.
  expect(before[spared]!.bytes).toBeGreaterThan(2e6);
  expect(before[spared]!.freePercent).toBeLessThan(50);
  const container = defragPod.containers[0]!;
  const args = container.args.map((word) =>
    word.replace("https://etcd.example:2379", members.urlOf(leader)).replace("--size-above=100MB", "--size-above=2MB"),
  );
  const earlier = (await members.defragmentations()).length;
  const log = await runPod("defrag", { ...defragPod, containers: [{ ...container, args }] });

  const after = await members.files();
  for (const name of [follower, leader]) expect(after[name]!.bytes, log).toBeLessThan(before[name]!.bytes / 2);
  expect(after[spared]!.bytes, log).toBeGreaterThanOrEqual(before[spared]!.bytes);
  expect((await members.defragmentations()).slice(earlier), log).toEqual([
    `${follower} starts`,
    `${follower} ends`,
    `${leader} starts`,
    `${leader} ends`,
  ]);
  expect(after[leader]!.leads).toBe(false);
  expect(await members.keys()).toEqual(Array.from({ length: 30 }, (_, index) => `kept/${index + 1}`).sort());
});

test("that pod finds etcd with --preset talos, in a directory with the names, owner and modes of Talos", async () => {
  const secrets = "/system/secrets/etcd";
  await host.must(`set -e; mkdir -p ${secrets}; cd ${secrets}
    cp /srv/secrets/ca.crt .; cp /srv/secrets/client.crt admin.crt; cp /srv/secrets/client.key admin.key
    chmod 0400 *; chmod 0700 .; chown -R 60:60 .`);
  const container = {
    ...defragPod.containers[0]!,
    // This etcd has one member, and a small file.
    args: ["defrag", "--yes", "--preset=talos", "--force", "--accept-downtime"],
    volumeMounts: [
      { name: "secrets", mountPath: secrets, readOnly: true },
      { name: "work", mountPath: "/tmp" },
    ],
  };
  const volumes = [
    { name: "secrets", hostPath: { path: secrets } },
    { name: "work", emptyDir: {} },
  ];
  const securityContext = { ...defragPod.securityContext, runAsUser: 60 };
  const etcdLog = (): Promise<string> => host.must("cat /var/log/pods/default_etcd-*/etcd/*.log");
  expect(await etcdLog()).not.toContain("finished defragment");
  await runPod("talos", { ...defragPod, securityContext, containers: [container], volumes });
  expect(await etcdLog()).toContain("finished defragment");
});

test("an API server accepts the examples, and their pods under the restricted Pod Security Standard", async () => {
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
  const ofDefrag = {
    "/apis/batch/v1/namespaces/etcd/cronjobs": defragJob,
    "/api/v1/namespaces/etcd/pods": { metadata: { name: "defrag" }, spec: defragPod },
  };
  for (const [path, object] of [...Object.entries(objects), ...Object.entries(ofDefrag)]) {
    const { status, body } = await request(`${path}?fieldValidation=Strict`, object);
    expect(status, body).toBe(201);
  }
});
