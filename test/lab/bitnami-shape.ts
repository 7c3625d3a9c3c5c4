/** A StatefulSet in the shape of Bitnami's chart, on an image with scripts of our own that behave as the chart's. */
import { createHash, generateKeyPairSync } from "node:crypto";
import { mkdtempSync } from "node:fs";
import { mkdir, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { bitnamiSet, certificates, type ChartValues } from "../migrate/chart.ts";
import { testAuthority } from "../support/test-certificates.ts";
import { PodPlace, type PodOptions, type PodsLab } from "../harness/drivers/pods.ts";
import { imageLoader, type Image } from "./images.ts";
import { quoted } from "../harness/drivers/containers.ts";
import { chartScripts, etcdWithShell, hookDirectory } from "./pod-shapes.ts";
import type { Timed } from "./execute.ts";

const asRoot = `flags=
[ -z "$ETCD_ROOT_PASSWORD" ] || flags="--user=root:$ETCD_ROOT_PASSWORD"
[ -z "$ETCD_CERT_FILE" ] || flags="$flags --cert=$ETCD_CERT_FILE --key=$ETCD_KEY_FILE --cacert=$ETCD_TRUSTED_CA_FILE"
flags="$flags --endpoints=\${ETCD_ADVERTISE_CLIENT_URLS%%,*}"`;

const scripts: Readonly<Record<string, string>> = {
  "start.sh": (chartScripts["start.sh"] ?? "").replace("exec etcd", "unset ETCD_ROOT_PASSWORD\nexec etcd"),
  "prestop.sh": `#!/bin/sh
${asRoot}
id=$(etcdctl $flags member list | grep "$ETCD_INITIAL_ADVERTISE_PEER_URLS" | cut -d , -f 1)
# etcd refuses a removal until the others have been connected for five seconds.
until etcdctl $flags member remove "$id"; do sleep 1; done >"$ETCD_DATA_DIR/../member_removal.log" 2>&1
`,
  // etcdctl would take a good part of the lab's two cores.
  "healthcheck.sh": "#!/bin/sh\nnetstat -ltn | grep -q :2379\n",
};

/** As in Bitnami's image, etcd is on the PATH, and not where the official image has it. */
const program = "bin/etcd";

export function bitnamiImage(version: string): Image {
  const digest = createHash("sha256")
    .update(JSON.stringify([scripts, program]))
    .digest("hex")
    .slice(0, 8);
  return {
    name: `bitnami-etcd:${version}-${digest}`,
    command: [`${hookDirectory}/start.sh`],
    async fill(root, scratch) {
      await etcdWithShell(version).fill(root, scratch);
      await rename(join(root, "usr/local/bin/etcd"), join(root, program));
      await mkdir(join(root, hookDirectory), { recursive: true });
      for (const [name, text] of Object.entries(scripts))
        await writeFile(join(root, hookDirectory, name), text, { mode: 0o755 });
    },
  };
}

export const loadImage = ({ host }: PodsLab, image: Image): Promise<void> =>
  imageLoader(host, "ctr --namespace k8s.io images import --snapshotter native -")(image);

export class BitnamiPlace extends PodPlace {
  /** With `tls`: the files of a client, on the operator's machine. */
  clientFiles: { ca: string; cert: string; key: string } | undefined;
  readonly serviceAddress: string;

  /** @param serviceAddress that of the clients' Service */
  constructor(site: PodsLab, namespace: string, options: PodOptions, serviceAddress: string) {
    super(site, namespace, options);
    this.serviceAddress = serviceAddress;
  }

  override get image(): Image {
    return bitnamiImage(this.version);
  }

  override addressOf(member: string): string {
    return `${member}.etcd-headless.${this.name}.svc.cluster.local`;
  }

  override async create(): Promise<void> {
    const { tls = false, password } = this.options;
    const volumes = this.members.map((member) => this.volumeOf(member));
    await this.host.must(`install --directory --mode 700 --owner 1001 ${quoted(volumes)}`);
    const values: ChartValues = {
      namespace: this.name,
      image: this.image.name,
      members: this.members.length,
      tls,
      password: password !== undefined,
    };
    const set = bitnamiSet(values);
    const { uid: _uid, generation: _generation, ...metadata } = set.metadata;
    const restricted = { "pod-security.kubernetes.io/enforce": "restricted" };
    const selector = set.spec.template.metadata?.labels;
    const ports = [{ name: "client", port: 2379 }];
    const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
    await this.apply([
      { apiVersion: "v1", kind: "Namespace", metadata: { name: this.name, labels: restricted } },
      secret("etcd-jwt-token", { "jwt-token.pem": privateKey.export({ type: "pkcs1", format: "pem" }) }),
      ...(tls ? [secret("etcd-certs", await this.#issue())] : []),
      ...(password === undefined ? [] : [secret("etcd", { "etcd-root-password": password })]),
      ...this.members.map((member) => this.#volume(member)),
      service("etcd-headless", { clusterIP: "None", publishNotReadyAddresses: true, selector, ports }),
      service("etcd", { clusterIP: this.serviceAddress, selector, ports }),
      { apiVersion: "apps/v1", kind: "StatefulSet", metadata, spec: set.spec },
    ]);
    await this.kubectl(["rollout", "status", "statefulset/etcd", "--timeout=300s"]);
    await this.finishBootstrap();
  }

  override etcdctl(member: string, args: readonly string[], input = ""): Promise<Timed> {
    const { tls, password } = this.options;
    const flags = [`--endpoints=${this.urlOf(member, 2379)}`, "--dial-timeout=20s", "--command-timeout=20s"];
    if (tls === true)
      flags.push(`--cacert=${certificates}/ca.crt`, `--cert=${certificates}/cert.pem`, `--key=${certificates}/key.pem`);
    if (password !== undefined) flags.push(`--user=root:${password}`);
    return this.host.exec(quoted([...this.enter(member), "etcdctl", ...flags, ...args]), { input });
  }

  async #issue(): Promise<Record<string, string>> {
    const folder = mkdtempSync(join(this.lab.folder, "ca-"));
    const authority = testAuthority(folder);
    const names = [...this.members.map((member) => `DNS:${this.addressOf(member)}`), `IP:${this.serviceAddress}`];
    const { cert, key } = authority.issue("etcd", names);
    const files = { "ca.crt": authority.ca, "cert.pem": cert, "key.pem": key };
    for (const [name, text] of Object.entries(files)) await writeFile(join(folder, `client-${name}`), text);
    const path = (name: string): string => join(folder, `client-${name}`);
    this.clientFiles = { ca: path("ca.crt"), cert: path("cert.pem"), key: path("key.pem") };
    return files;
  }

  #volume(member: string): object {
    const spec = {
      capacity: { storage: "1Gi" },
      accessModes: ["ReadWriteOnce"],
      hostPath: { path: this.volumeOf(member) },
      claimRef: { namespace: this.name, name: `data-${member}` },
    };
    return { apiVersion: "v1", kind: "PersistentVolume", metadata: { name: `${this.name}-${member}` }, spec };
  }
}

function secret(name: string, stringData: Record<string, string>): object {
  return { apiVersion: "v1", kind: "Secret", metadata: { name }, stringData };
}

function service(name: string, spec: object): object {
  return { apiVersion: "v1", kind: "Service", metadata: { name }, spec };
}
