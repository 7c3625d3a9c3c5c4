/** The host of a listed client in memory. Whether the client works is decided by the fake members alone. */
import { parse } from "yaml";
import type { ClientProcess, HostAction, UnitRequirement } from "../../../src/adapters/host/host.ts";
import { QuorateError } from "../../../src/base/errors/errors.ts";
import type { ListedClient } from "../../../src/cluster-file/clients/listed-client.ts";
import { issuerIn } from "../fake-authority.ts";
import type { FakeWorld } from "../fake-world.ts";

export const manifestPath = "/etc/kubernetes/manifests/kube-apiserver.yaml";

export const manifestWith = (flags: readonly string[], mounted = "/etc/kubernetes") => `kind: Pod
spec:
  containers:
  - name: kube-apiserver
    env: [{ name: HTTPS_PROXY, value: "http://me:CANARY-PASSWORD@proxy" }]
    command:
    - kube-apiserver
${flags.map((flag) => `    - ${flag}\n`).join("")}    volumeMounts: [{ name: certs, mountPath: ${mounted} }]
  volumes: [{ name: certs, hostPath: { path: ${mounted} } }]
`;

/** What the hosts of one Kubernetes cluster share. */
export interface Surroundings extends Pick<FakeWorld, "clock" | "etcd"> {
  configMap: string;
  /** The URLs behind each balancer. */
  readonly balancers: Map<string, readonly string[]>;
}

interface Process {
  readonly pid: number;
  readonly startedAt: number;
  readonly words: string[];
  readonly variables: Record<string, string>;
  /** The files as they were at its start. */
  readonly loaded: Map<string, { text: string }>;
}

const startsWithinMs = 3_000;

const covers = (cas: string, certificate: string) =>
  issuerIn(certificate) !== "" && cas.includes(issuerIn(certificate));

export class FakeClient {
  readonly files = new Map<string, { text: string; at: number }>();
  state: ClientProcess["state"] = "absent";
  process: Process | undefined;
  starts = 0;
  /** Those that its supervisor has made by itself. */
  restarts = 0;
  isReachable = true;
  hasStackedEtcd = false;
  environmentFile: string;
  /** Addresses that its firewall drops. */
  closed: readonly string[] = [];
  /** The running units that depend on its unit. */
  dependents: readonly string[] = [];
  /** What the restarts were asked to start too. */
  readonly startedToo: string[] = [];
  /** Flags in its unit's command, before quorate's. */
  ownFlags: readonly string[] = [];
  /** More lines of its unit's [Service]. */
  serviceLines = "";
  /** Flags that something adds which quorate cannot read. */
  hiddenFlags: readonly string[] = [];
  needsReload = false;
  /** The address of the member whose host it shares. */
  sharesHost: string | undefined;
  /** How its unit needs that of etcd. */
  requires: UnitRequirement["directive"] | undefined;
  /** The addresses that its host finds for names. */
  names: Record<string, string[]> = {};
  failsWith: (endpoints: readonly string[]) => boolean = () => false;
  readonly client: ListedClient;
  private readonly around: Surroundings;

  constructor(client: ListedClient, around: Surroundings) {
    this.client = client;
    this.around = around;
    this.environmentFile = client.paths.settings;
  }

  read = (path = "") => this.files.get(path)?.text ?? "";
  write = (path: string, text: string) => void this.files.set(path, { text, at: this.around.clock.now() });

  /** Sets the client up from the delivered files, as its owner would. */
  install(edit: (flags: string[]) => string[] = (flags) => flags, mounted?: string): void {
    if (this.client.kind === "kubeadm") {
      this.around.configMap = this.read(this.client.paths.settings);
      const { endpoints, caFile, certFile, keyFile } = parse(this.around.configMap).etcd.external;
      const tls = [`--etcd-cafile=${caFile}`, `--etcd-certfile=${certFile}`, `--etcd-keyfile=${keyFile}`];
      const flags = [...(caFile === undefined ? [] : tls), `--etcd-servers=${endpoints.join()}`];
      this.write(manifestPath, manifestWith(edit(flags), mounted));
    }
    this.start();
    this.starts = 0;
  }

  start(): void {
    const lines = [...this.read(this.environmentFile).matchAll(/^(\w+)="(.*)"$/gm)];
    const variables: Record<string, string> = Object.fromEntries(lines.map(([, name, value]) => [name, value]));
    const words =
      this.client.kind === "kubeadm"
        ? parse(this.read(manifestPath)).spec.containers[0].command
        : ["program", ...this.hiddenFlags, ...this.ownFlags, ...(variables["KUBE_ETCD_ARGS"]?.split(" ") ?? [])];
    const pid = (this.process?.pid ?? 100) + 1;
    this.process = { pid, startedAt: this.around.clock.now(), words, variables, loaded: new Map(this.files) };
    this.state = "started";
    this.starts += 1;
  }

  #setting(flag: string, variable = flag): string {
    const word = this.process?.words.find((one) => one.startsWith(`--etcd-${flag}=`));
    return word?.split("=")[1] ?? this.process?.variables[`FLANNELD_ETCD_${variable.toUpperCase()}`] ?? "";
  }

  get endpoints(): string[] {
    return this.#setting("servers", "endpoints").split(",");
  }

  get prefix(): string {
    return this.#setting("prefix") || "/coreos.com/network";
  }

  get unitPath(): string {
    return `/etc/systemd/system/${this.client.unit}.service`;
  }

  /** The fake members listen on loopback too, as the real ones do. */
  #resolved(endpoint: string): string {
    const { hostname } = new URL(endpoint);
    const address = hostname === "127.0.0.1" ? (this.sharesHost ?? "10.9.9.9") : this.names[hostname]?.[0];
    return endpoint.replace(hostname, address ?? hostname);
  }

  get trusted(): string {
    return this.process?.loaded.get(this.#setting("cafile"))?.text ?? "";
  }

  /** An API server reads its certificate at each handshake, and flannel only once. */
  get certificate(): string {
    const files = this.client.kind === "flannel" ? this.process?.loaded : this.files;
    return files?.get(this.#setting("certfile"))?.text ?? "";
  }

  #memberAt(endpoint: string): string | undefined {
    const { etcd, balancers } = this.around;
    if (endpoint === "") return undefined;
    for (const url of balancers.get(endpoint) ?? [this.#resolved(endpoint)]) {
      const member = etcd.at("client", url);
      if (member === undefined || !etcd.serves(member)) continue;
      const isVoter = etcd.of(member).members.get(member.identity.memberId)?.learner === false;
      const shown = etcd.machineOf(member)?.files.text(member.shows.client) ?? "";
      const isMutual = covers(this.trusted, shown) && covers(member.ca, this.certificate);
      if (isVoter && (url.startsWith("http:") || isMutual)) return member.identity.memberId;
    }
    return undefined;
  }

  get reachesEtcd(): boolean {
    return this.endpoints.some((url) => this.#memberAt(url) !== undefined);
  }

  get isReady(): boolean {
    const hasStarted = this.around.clock.now() - (this.process?.startedAt ?? Infinity) >= startsWithinMs;
    return hasStarted && this.reachesEtcd && !this.failsWith(this.endpoints);
  }

  #observed(): ClientProcess {
    const { state, process, client } = this;
    const manifest = { path: manifestPath, mode: "0600", owner: "0", group: "0", text: this.read(manifestPath) };
    const command = ["program", ...this.ownFlags, "$KUBE_ETCD_ARGS"].join(" ");
    const requirements = this.requires === undefined ? [] : [this.requires];
    const source = { path: this.unitPath, isLink: false };
    const definition =
      client.kind === "kubeadm"
        ? { pod: { manifest, copies: [], hasStackedEtcd: this.hasStackedEtcd } }
        : {
            unit: {
              files: [{ path: this.unitPath, text: `[Service]\nExecStart=${command}\n${this.serviceLines}` }],
              environmentTexts: [{ path: this.environmentFile, text: this.read(this.environmentFile) }],
              needsReload: this.needsReload,
              requirements: requirements.map((directive) => ({ unit: "etcd", directive, of: "", source })),
              user: "root",
              dependents: this.dependents,
              awaitsRestart: this.failsWith(this.endpoints),
            },
          };
    return {
      ...(state !== "absent" && definition),
      state,
      hasFailed: false,
      start: String(this.starts),
      restarts: this.restarts,
      running: process && { ...process, ageMs: this.around.clock.now() - process.startedAt },
      readiness: this.isReady ? { ready: "yes" } : { ready: "no", why: "/readyz answers 500, for etcd" },
    };
  }

  #mirror(from: string, to: string): void {
    const file = this.files.get(from);
    if (file === undefined) this.files.delete(to);
    else this.files.set(to, file);
  }

  async perform(action: HostAction): Promise<void> {
    if (!this.isReachable) throw new QuorateError("E_HOST_UNREACHABLE", "no route to host");
    const keptAt = (path: string) => `${this.client.paths.previous}/${path.split("/").at(-1)}`;
    if (action.do === "observe-client") return action.answer(this.#observed());
    if (action.do === "read-file") return action.answer(this.read(action.path));
    if (action.do === "read-config-map") return action.answer(this.around.configMap);
    if (action.do === "replace-config-map") return void (this.around.configMap = action.to);
    if (action.do === "keep-client-files") return action.paths.forEach((path) => this.#mirror(path, keptAt(path)));
    if (action.do === "return-client-files") return action.paths.forEach((path) => this.#mirror(keptAt(path), path));
    if (action.do === "restart-client") this.startedToo.push(...(action.dependents ?? []));
    if (action.do === "restart-client" || action.do === "resume-client") return this.start();
    if (action.do === "put-file") return this.write(action.path, Buffer.from(await action.bytes()).toString());
    if (action.do === "pause-client") return void Object.assign(this, { state: "paused", process: undefined });
    if (action.do === "probe-routes") {
      const results = action.targets.map(({ address }) => (this.closed.includes(address) ? "refused" : "open"));
      return action.answer(results.map((connection) => ({ source: undefined, connection })));
    }
    if (action.do === "read-addresses")
      return action.answer({ own: ["127.0.0.1", this.sharesHost ?? "10.9.9.9"], byName: this.names });
    if (action.do === "ask-endpoints") {
      const answers = action.urls.map((url) => {
        const memberId = this.closed.includes(new URL(url).hostname) ? undefined : this.#memberAt(url);
        if (memberId === undefined) return [url, { state: "silent" }];
        return [url, { state: "answers", memberId: action.identified.includes(url) ? memberId : undefined }];
      });
      return action.answer(Object.fromEntries(answers));
    }
    if (action.do !== "observe-client-files") throw new Error(`a client's host got the action ${action.do}`);
    const files = [...this.files].map(([path, { text, at }]) => {
      return [path, { modifiedAt: at, owner: "root", certificates: path.endsWith("key.pem") ? "" : text }];
    });
    return action.answer(Object.fromEntries(files));
  }
}
