/** One real Kubernetes node with a pod network, kube-proxy and CoreDNS, and etcd on it as StatefulSets. */
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { copyFile, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { clients, needClients } from "../../recovery/real-clients.ts";
import { untilApiReady } from "../../lab/by-kubeadm.ts";
import { type Timed, must, type ExecuteOptions } from "../../lab/execute.ts";
import { project } from "../../lab/folders.ts";
import type { LabHost } from "../../lab/host.ts";
import { busyboxImage, coreDnsImage, etcdImage, imageLoader, type Image } from "../../lab/images.ts";
import { createInstalledLab } from "../../lab/kept-disks.ts";
import type { Lab } from "../../lab/lab.ts";
import { inside, namespaceOf } from "../../lab/network.ts";
import { Place, quoted, tlsPath, volumePath, type PlaceOptions } from "./containers.ts";
import { chartScripts, etcdWithShell, hookDirectory, waitingScript } from "../../lab/pod-shapes.ts";
import { podsNode } from "../../lab/pods-node.ts";

export interface PodOptions extends PlaceOptions {
  /** `podManagementPolicy: OrderedReady`, and not `Parallel`. A pod is then ready when its peer port is open. */
  readonly ordered?: boolean;
  /** etcd runs as user 1001, and the namespace enforces the restricted Pod Security Standard. */
  readonly nonRoot?: boolean;
  /** The command of a preStop hook. */
  readonly preStop?: readonly string[];
  /** The volumes are of the type `local` and root's, so that kubelet applies `fsGroup`. It skips a `hostPath`. */
  readonly localVolumes?: boolean;
  /** etcd is started and stopped by the `chartScripts`. */
  readonly scripted?: boolean;
  /** Its start waits for the name of every member, and only pods that run have one. */
  readonly waitsForNames?: boolean;
  /** It advertises its pod's name alone, which no other pod can resolve. */
  readonly advertisesShortName?: boolean;
  /** The initial delay of the readiness probe. */
  readonly readyAfterSeconds?: number;
  /** Each member's limit. */
  readonly cpuLimit?: string;
}

export interface PodsLab {
  readonly lab: Lab;
  readonly host: LabHost;
  /** KUBECONFIG and PATH, with which kubectl works in `lab.run`. */
  readonly env: Readonly<Record<string, string>>;
  /** Gives the node an image, once. */
  load(image: Image): Promise<void>;
  /** The StatefulSet `etcd` in a new namespace. Resolves when all members serve. */
  statefulSet(namespace: string, options?: PodOptions): Promise<PodPlace>;
  destroy(): Promise<void>;
}

type Node = Pick<PodsLab, "lab" | "host" | "env">;

export interface ContainerStatus {
  readonly restartCount: number;
  readonly state: { readonly terminated?: { readonly reason: string } };
  readonly lastState: ContainerStatus["state"];
}

const adminConfig = "/etc/kubernetes/admin.conf";
export const onNode = ["kubectl", `--kubeconfig=${adminConfig}`];
const timeout = 330_000;
const user = 1001;

/** The first call on a machine takes minutes, for kubeadm. */
export async function createPodsLab(): Promise<PodsLab> {
  needClients();
  const lab = await createInstalledLab(podsNode);
  try {
    const host = lab.host("etcd-host0");
    await must(inside(namespaceOf(lab.name, host.name), ["sh", "-c", "echo 1 >/proc/sys/net/ipv4/ip_forward"]));
    const load = imageLoader(host, "ctr --namespace k8s.io images import --snapshotter native -");
    await Promise.all([load(busyboxImage), load(coreDnsImage), untilApiReady([host])]);
    await host.must("systemctl start kube-proxy");
    const input = await readFile(join(project, "test/lab/pods-dns.yaml"), "utf8");
    await host.must(`${quoted(onNode)} apply -f -`, { input });
    await host.must(`${quoted(onNode)} -n kube-system rollout status deployment/coredns --timeout 300s`, { timeout });
    const env = {
      KUBECONFIG: join(lab.folder, "kubeconfig"),
      KUBECACHEDIR: join(lab.folder, "kube-cache"),
      PATH: `${dirname(clients.kubectl)}:${process.env["PATH"] ?? ""}`,
    };
    await copyFile(join(host.root, adminConfig), env.KUBECONFIG);
    const statefulSet = async (namespace: string, options: PodOptions = {}): Promise<PodPlace> => {
      const place = new PodPlace({ lab, host, env }, namespace, options);
      await load(place.image);
      await place.create();
      return place;
    };
    return { lab, host, env, load, statefulSet, destroy: () => lab.destroy() };
  } catch (problem) {
    await lab.destroy();
    throw problem;
  }
}

export class PodPlace extends Place<PodOptions> {
  readonly words: readonly string[];
  readonly clusterName = "etcd";
  readonly #node: Node;
  #memoryMiB: number | undefined;

  constructor(node: Node, namespace: string, options: PodOptions) {
    super(node.lab, node.host, namespace, options);
    this.words = ["--kube", namespace];
    this.#node = node;
    this.#memoryMiB = options.memoryMiB;
  }

  override get env(): Readonly<Record<string, string>> {
    const { env } = this.#node;
    return { ...super.env, ...env, PATH: `${etcdFolder(this.version)}:${env["PATH"]}` };
  }

  get image(): Image {
    const { scripted, waitsForNames } = this.options;
    return (scripted === true || waitsForNames === true ? etcdWithShell : etcdImage)(this.version);
  }

  async create(): Promise<void> {
    const { tls, password, nonRoot, localVolumes, scripted } = this.options;
    const owner = nonRoot === true && localVolumes !== true ? user : 0;
    const volumes = quoted(this.members.map((member) => this.volumeOf(member)));
    await this.host.must(`install --directory --mode 700 --owner ${owner} ${volumes}`);
    const enforced = nonRoot === true ? { "pod-security.kubernetes.io/enforce": "restricted" } : {};
    const objects: object[] = [
      { apiVersion: "v1", kind: "Namespace", metadata: { name: this.name, labels: enforced } },
    ];
    if (tls === true) objects.push(secret("etcd-tls", this.issueCertificates()));
    if (password !== undefined) objects.push(secret("etcd", { "etcd-root-password": password }));
    if (scripted === true)
      objects.push({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "scripts" }, data: chartScripts });
    objects.push(...this.members.map((member) => this.#storageOf(member)), this.#service(), this.#statefulSet());
    await this.apply(objects);
    await this.#untilRolledOut();
    await this.finishBootstrap();
  }

  /** Runs quorate on the operator's machine, which has kubectl and an administrator's kubeconfig. */
  quorate(args: readonly string[], options?: ExecuteOptions): Promise<Timed> {
    return this.asOperator(args, options);
  }

  /** Runs kubectl in this namespace. @returns its output @throws Error when it fails */
  kubectl(args: readonly string[], input = ""): Promise<string> {
    return this.host.must(quoted([...onNode, "--namespace", this.name, ...args]), { input, timeout });
  }

  async reapply(): Promise<void> {
    await this.apply([this.#service(), this.#statefulSet()]);
    await this.kubectl(["rollout", "restart", "statefulset/etcd"]);
    await this.#untilRolledOut();
    await this.untilServing();
  }

  async objects(): Promise<readonly string[]> {
    return (await this.kubectl(["get", "pods,pvc", "--output=name"])).split("\n").filter(Boolean).sort();
  }

  /** It does not wait for the end of the pods, so the name cannot be used again. */
  async remove(): Promise<void> {
    await this.kubectl(["delete", "namespace", this.name, "--wait=false"]);
  }

  volumeOf(member: string): string {
    return `/srv/volumes/${this.name}/${member}`;
  }

  addressOf(member: string): string {
    return `${member}.etcd.${this.name}.svc.cluster.local`;
  }

  protected enter(member: string): readonly string[] {
    return [...onNode, "--namespace", this.name, "exec", "--stdin", member, "--container=etcd", "--"];
  }

  protected async exitsOf(member: string): Promise<number> {
    return exitsIn(await this.#statusOf(member));
  }

  protected async wasOomKilled(member: string): Promise<boolean> {
    const status = await this.#statusOf(member);
    return (status?.state.terminated ?? status?.lastState.terminated)?.reason === "OOMKilled";
  }

  /** The rollout stops at the last pod, which does not become ready. */
  protected async limitMemory(mebibytes: number): Promise<void> {
    this.#memoryMiB = mebibytes;
    await this.apply([this.#statefulSet()]);
  }

  async #statusOf(member: string): Promise<ContainerStatus | undefined> {
    const output = "--output=jsonpath={.status.containerStatuses[0]}";
    const status = await this.kubectl(["get", "pod", member, "--ignore-not-found", output]);
    return status === "" ? undefined : (JSON.parse(status) as ContainerStatus);
  }

  async apply(items: readonly object[]): Promise<void> {
    await this.kubectl(["apply", "--filename=-"], JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  }

  async #untilRolledOut(): Promise<void> {
    await this.kubectl(["rollout", "status", "statefulset/etcd", "--timeout=300s"]);
  }

  /** The volume that waits for the member's claim. */
  #storageOf(member: string): object {
    const path = this.volumeOf(member);
    const onAnyNode = { nodeSelectorTerms: [{ matchExpressions: [{ key: "kubernetes.io/os", operator: "Exists" }] }] };
    const spec = {
      capacity: { storage: "1Gi" },
      accessModes: ["ReadWriteOnce"],
      ...(this.options.localVolumes === true
        ? { local: { path }, nodeAffinity: { required: onAnyNode } }
        : { hostPath: { path } }),
      claimRef: { namespace: this.name, name: `data-${member}` },
    };
    return { apiVersion: "v1", kind: "PersistentVolume", metadata: { name: `${this.name}-${member}` }, spec };
  }

  #service(): object {
    const publishNotReadyAddresses = this.options.waitsForNames !== true;
    const spec = { clusterIP: "None", publishNotReadyAddresses, selector: labels, ports };
    return { apiVersion: "v1", kind: "Service", metadata: { name: "etcd", labels }, spec };
  }

  #command(): string[] {
    const { scripted, waitsForNames } = this.options;
    if (waitsForNames === true) return ["/bin/sh", "-c", waitingScript(this.members.map((one) => this.addressOf(one)))];
    return [scripted === true ? `${hookDirectory}/start.sh` : "/usr/local/bin/etcd"];
  }

  #statefulSet(): object {
    const { tls, ordered, nonRoot, scripted } = this.options;
    const asUser = { runAsNonRoot: true, runAsUser: user, fsGroup: user, seccompProfile: { type: "RuntimeDefault" } };
    const pod = {
      securityContext: nonRoot === true ? asUser : undefined,
      // Otherwise the Service would add variables such as ETCD_PORT.
      enableServiceLinks: false,
      containers: [this.#container()],
      volumes: [
        ...(tls === true ? [{ name: "tls", secret: { secretName: "etcd-tls" } }] : []),
        ...(scripted === true ? [{ name: "scripts", configMap: { name: "scripts", defaultMode: 0o555 } }] : []),
      ],
    };
    const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
    const spec = {
      serviceName: "etcd",
      replicas: this.members.length,
      podManagementPolicy: ordered === true ? "OrderedReady" : "Parallel",
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: pod },
      volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claim }],
    };
    return { apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name: "etcd", labels }, spec };
  }

  #container(): object {
    const { tls, password, ordered, nonRoot, scripted, waitsForNames, cpuLimit: cpu } = this.options;
    const preStop = scripted === true ? [`${hookDirectory}/prestop.sh`] : this.options.preStop;
    const settings = {
      ...this.settingsOf("$(POD_NAME)"),
      "listen-metrics-urls": "http://0.0.0.0:2381",
      ...(this.options.advertisesShortName === true && {
        "initial-advertise-peer-urls": `${this.scheme}://$(POD_NAME):2380`,
      }),
    };
    const env: object[] = [{ name: "POD_NAME", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } }];
    for (const [flag, value] of Object.entries(settings))
      env.push({ name: `ETCD_${flag.toUpperCase().replaceAll("-", "_")}`, value });
    const secretKeyRef = { name: "etcd", key: "etcd-root-password" };
    if (password !== undefined) env.push({ name: "ETCD_ROOT_PASSWORD", valueFrom: { secretKeyRef } });
    const volumeMounts = [{ name: "data", mountPath: volumePath }];
    if (tls === true) volumeMounts.push({ name: "tls", mountPath: tlsPath });
    if (scripted === true) volumeMounts.push({ name: "scripts", mountPath: hookDirectory });
    const path = this.version.startsWith("3.4.") ? "/health" : "/readyz";
    const probe = ordered === true ? { tcpSocket: { port: 2380 } } : { httpGet: { path, port: 2381 } };
    const times = { initialDelaySeconds: this.options.readyAfterSeconds, periodSeconds: 2, timeoutSeconds: 5 };
    const unprivileged = { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } };
    return {
      name: "etcd",
      image: this.image.name,
      command: this.#command(),
      ports: ports.map(({ name, port }) => ({ name, containerPort: port })),
      env,
      volumeMounts,
      lifecycle: preStop && { preStop: { exec: { command: preStop } } },
      readinessProbe: waitsForNames === true ? undefined : { ...probe, ...times },
      resources: {
        // Without a request, a pod gets almost no CPU while the control plane is busy, and doctor reports that.
        requests: { cpu: "300m" },
        limits: { cpu, memory: this.#memoryMiB === undefined ? undefined : `${this.#memoryMiB}Mi` },
      },
      securityContext: nonRoot === true ? unprivileged : undefined,
    };
  }
}

export function exitsIn(status: ContainerStatus | undefined): number {
  if (status === undefined) return 0;
  const hasExited = !("running" in status.state) && (status.state.terminated ?? status.lastState.terminated);
  return status.restartCount + (hasExited ? 1 : 0);
}

const labels = { app: "etcd" };
const ports = [
  { name: "client", port: 2379 },
  { name: "peer", port: 2380 },
];

function secret(name: string, stringData: Record<string, string>): object {
  return { apiVersion: "v1", kind: "Secret", metadata: { name }, stringData };
}
