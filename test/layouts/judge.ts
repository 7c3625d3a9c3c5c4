/** Judges by kubectl, flannel's log, systemd and Docker. It knows nothing of how quorate works. */
import { existsSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Complaint } from "../cases/kind.ts";
import type { LabHost } from "../lab/host.ts";
import type { Etcd } from "./etcd.ts";
import type { Kubernetes, Round } from "./kubernetes.ts";
import type { Client, Site } from "./site.ts";

/** For each unit or container, a value that changes with each start. */
export type Starts = Readonly<Record<string, string>>;

const patienceMs = 60_000;

/** An election in etcd makes every API server unready for a moment. A restart of one takes longer than this. */
const toleratedRounds = 2;

export function longestOutage(rounds: readonly Pick<Round, "ready">[]): number {
  let [longest, current] = [0, 0];
  for (const { ready } of rounds) {
    current = ready.includes(true) ? 0 : current + 1;
    longest = Math.max(longest, current);
  }
  return longest;
}

export const changedIn = (before: Starts, after: Starts): string[] =>
  Object.keys(before).filter((name) => before[name] !== after[name]);

async function eventually(isTrue: () => Promise<boolean>, complaint: () => string): Promise<void> {
  const end = performance.now() + patienceMs;
  while (!(await isTrue())) {
    if (performance.now() > end) throw new Complaint(complaint());
    await sleep(200);
  }
}

async function startOf(host: LabHost, unit: string): Promise<string> {
  const shown = await host.must(`systemctl show --property=InvocationID,ActiveState ${unit}`);
  return /^ActiveState=activ/m.test(shown) ? (/^InvocationID=(\w+)/m.exec(shown)?.[1] ?? "") : "stopped";
}

async function valuesOf(entries: readonly (readonly [string, Promise<string>])[]): Promise<Starts> {
  return Object.fromEntries(await Promise.all(entries.map(async ([name, value]) => [name, await value])));
}

export class Judge {
  /** The objects that must exist, besides those of the rounds. */
  readonly #written: { name: string; ended: number }[] = [];
  /** A restore may take back the writes between these times. */
  readonly #takenBack: { from: number; to: number }[] = [];
  #writes = 0;
  #bystanders: Starts = {};
  #dropIns: Starts = {};
  private readonly site: Site;
  private readonly etcd: Etcd;
  private readonly kubernetes: Kubernetes;

  constructor(site: Site, etcd: Etcd, kubernetes: Kubernetes) {
    this.site = site;
    this.etcd = etcd;
    this.kubernetes = kubernetes;
  }

  async begin(): Promise<void> {
    await this.served();
    [this.#bystanders, this.#dropIns] = await Promise.all([this.#bystanderStarts(), this.#dropInPaths()]);
    if (Object.values(this.#bystanders).includes("stopped")) throw new Error(JSON.stringify(this.#bystanders));
  }

  clientStarts(): Promise<Starts> {
    return valuesOf(this.site.clients.map(({ name, host, program }) => [name, startOf(host, program)]));
  }

  /** Every API server takes a write, and flannel reads a new one below its prefix. */
  async served(): Promise<void> {
    const checks = [...this.site.apiServers.map((server) => this.write(server)), this.#flannelReads()];
    for (const check of await Promise.allSettled(checks)) if (check.status === "rejected") throw check.reason;
  }

  /** @returns the name of the new object */
  async write(server: Client): Promise<string> {
    const since = Date.now();
    let name = "";
    await eventually(
      async () => {
        name = `kubectl-${(this.#writes += 1)}`;
        return this.kubernetes.isReadySince(server, since) && (await this.kubernetes.create(server, name));
      },
      () => `${server.name} does not serve kubectl`,
    );
    this.#written.push({ name, ended: Date.now() });
    return name;
  }

  async #flannelReads(): Promise<void> {
    const { layout, flannel } = this.site;
    const [key, value] = [`${layout.prefix}/probe`, `write-${(this.#writes += 1)}.`];
    await this.etcd.must("put", key, value);
    await eventually(
      async () => (await this.#flannelLog()).includes(`Read ${key}=${value}`),
      () => `${flannel.name} does not see a write below ${layout.prefix}`,
    );
  }

  #flannelLog(): Promise<string> {
    return this.site.node.must("journalctl --unit=flanneld --output=cat");
  }

  /** flanneld keeps the certificate of its start. An API server reads its file for each connection. */
  certificates(): Promise<Starts> {
    const ofApiServer = String.raw`cat "$(tr '\0' ' ' </proc/$(pidof kube-apiserver)/cmdline |
      sed 's/.*--etcd-certfile[= ]\([^ ]*\).*/\1/')"`;
    const ofFlannel = async (): Promise<string> =>
      (await this.#flannelLog()).match(/Loaded the certificate \w+/g)?.at(-1) ?? "";
    return valuesOf([
      ...this.site.apiServers.map(({ name, host }) => [name, host.must(ofApiServer)] as const),
      [this.site.flannel.name, ofFlannel()],
    ]);
  }

  /** A client that its owner has put behind a balancer still dials that. */
  async balancers(): Promise<void> {
    for (const client of this.site.clients) {
      const balancer = this.site.balancerOf(client);
      if (balancer === undefined) continue;
      const settings =
        client.program === "flanneld"
          ? (await this.#flannelLog()).match(/CLI flags config: .*/g)?.at(-1)
          : await client.host.must("cat /proc/$(pidof kube-apiserver)/cmdline");
      if (settings?.includes(balancer) !== true)
        throw new Complaint(`${client.name} has lost its balancer ${balancer}`);
    }
  }

  #bystanderStarts(): Promise<Starts> {
    const { node, apiServers, layout } = this.site;
    const unit = (host: LabHost, name: string) => [`${name}.service on ${host.name}`, startOf(host, name)] as const;
    const container = async (): Promise<string> => {
      const { stdout } = await node.exec("docker inspect --format '{{.State.Running}} {{.State.StartedAt}}' pod");
      return stdout.startsWith("true") ? stdout : "stopped";
    };
    return valuesOf([
      unit(node, "docker"),
      unit(node, "kubelet"),
      ...apiServers.map(({ host }) => unit(host, "kube-controller-manager")),
      ...(layout.hasContainer ? [["the container", container()] as const] : []),
    ]);
  }

  /** @param isRestore what requires an API server may have stopped and started with it */
  async bystanders(isRestore = false): Promise<void> {
    const mayRestart = (name: string): boolean =>
      isRestore && this.site.layout.controller === "Requires" && name.startsWith("kube-controller-manager");
    const now = await this.#bystanderStarts();
    const harmed = changedIn(this.#bystanders, now).filter((name) => now[name] === "stopped" || !mayRestart(name));
    const harms = harmed.map((name) => `${name} was ${now[name] === "stopped" ? "stopped" : "restarted"}`);
    if (harms.length > 0) throw new Complaint(harms.join(", "));
    this.#bystanders = now;
  }

  /** One of two API servers has been ready all the time. */
  availableSince(time: number): void {
    if (this.site.apiServers.length < 2) return;
    const outage = longestOutage(this.kubernetes.rounds.filter(({ began }) => began >= time));
    if (outage > toleratedRounds) throw new Complaint(`neither API server was ready in ${outage} probes in a row`);
  }

  noteRestore(backupBegan: number): void {
    this.#takenBack.push({ from: backupBegan, to: Date.now() });
  }

  /** Every API server lists each acknowledged object. @param gone an object that a restore has taken back */
  async objects(gone?: string): Promise<void> {
    const ofRounds = this.kubernetes.rounds.flatMap(({ written, ended }) =>
      written ? [{ name: written, ended }] : [],
    );
    const kept = [...this.#written, ...ofRounds].filter(
      ({ ended }) => !this.#takenBack.some(({ from, to }) => from <= ended && ended <= to),
    );
    for (const server of this.site.apiServers) {
      let wrong = "";
      const listsAll = async (): Promise<boolean> => {
        const names = await this.kubernetes.names(server);
        const lost = kept.filter(({ name }) => names?.includes(name) !== true);
        if (lost.length > 0) wrong = `lacks ${lost.length} of ${kept.length} objects, such as ${lost[0]!.name}`;
        else wrong = names?.some((name) => name === gone) ? `still lists ${gone}, which is newer than the backup` : "";
        return wrong === "";
      };
      await eventually(listsAll, () => `${server.name} ${wrong}`);
    }
  }

  #dropInPaths(): Promise<Starts> {
    const ask = "systemctl show --property=FragmentPath,DropInPaths";
    return valuesOf(this.site.clients.map(({ name, host, program }) => [name, host.must(`${ask} ${program}`)]));
  }

  async ownersFiles(): Promise<void> {
    const changed = [...this.site.ownersFiles]
      .filter(([path, text]) => !existsSync(path) || readFileSync(path, "utf8") !== text)
      .map(([path]) => path.replace(/^.*\/(\w+)\/root\//, "$1:/"));
    if (changed.length > 0) throw new Complaint(`the owner's files have changed: ${changed.join(", ")}`);
    const redefined = changedIn(this.#dropIns, await this.#dropInPaths());
    if (redefined.length > 0) throw new Complaint(`other files now define the unit of ${redefined.join(", ")}`);
  }

  /** As after a reboot, systemd reads the units again, and the clients start with what is on the disks. */
  async survivesRestart(): Promise<void> {
    const before = await this.clientStarts();
    for (const { name, host, program } of this.site.clients) {
      const { code, stderr } = await host.exec(`systemctl daemon-reload && systemctl restart --no-block ${program}`);
      if (code !== 0) throw new Complaint(`${name} cannot be restarted: ${stderr.trim()}`);
    }
    await eventually(
      async () => changedIn(before, await this.clientStarts()).length === this.site.clients.length,
      () => "a client does not restart",
    );
    await this.served();
  }
}
