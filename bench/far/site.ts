/**
 * Three hosts with a filled cluster, and an operator who is far away. The cluster is filled once; each run begins with
 * copies of the hosts' disks and of the operator's records.
 */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { until } from "../../test/lab/execute.ts";
import { project } from "../../test/lab/folders.ts";
import type { LabHost } from "../../test/lab/host.ts";
import { createLab, type Lab } from "../../test/lab/lab.ts";
import { Operator } from "../../test/lab/operator.ts";
import { said } from "../../test/support/ended.ts";
import { flushDiskOf, keepFolder, resetFolder } from "../kept-folder.ts";
import { keyCounts } from "../kubernetes-keys.ts";
import { environmentIn } from "../local-cluster.ts";
import { main } from "../measured-build.ts";
import { Link, type Crossing } from "./link.ts";

export const keyCount = keyCounts.at(-1) ?? 0;
export const dataFolder = "/var/lib/etcd";
/** Where the hosts have etcdutl for the steps by hand. */
export const etcdutl = "/root/etcdutl";

const client = [process.execPath, join(project, "bench", "inside", "client.ts")];
const longestMs = 900_000;

export const urlOf = ({ address }: LabHost): string => `https://${address}:2379`;

export class Site {
  /** etcdctl's variables. */
  #credentials: Readonly<Record<string, string>> = {};
  /** A quorate that is killed leaves its temporary files here. The path is short, since ssh puts sockets below it. */
  readonly #temporary = mkdtempSync(join(tmpdir(), "qb-"));
  readonly lab: Lab;
  readonly link: Link;
  /** The same operator, without the link and behind it. */
  readonly near: Operator;
  readonly far: Operator;
  /** The backup location. A reset does not change it. */
  readonly vault: string;

  private constructor(lab: Lab, link: Link, near: Operator, far: Operator, vault: string) {
    this.lab = lab;
    this.link = link;
    this.near = near;
    this.far = far;
    this.vault = vault;
  }

  /** The hosts are switched off afterwards. */
  static async filled(): Promise<Site> {
    const lab = await createLab();
    try {
      const link = await Link.to(lab);
      const vault = join(lab.folder, "vault");
      const options = { main, more: `backup: { to: [${vault}], compress: none }` };
      const near = await Operator.of(lab, options);
      const site = new Site(lab, link, near, await Operator.of(link.far, { ...options, folder: near.folder }), vault);
      await site.#fill();
      return site;
    } catch (problem) {
      await lab.destroy();
      throw problem;
    }
  }

  async #fill(): Promise<void> {
    const { lab, near } = this;
    await succeed(near, "up", "--yes");
    this.#credentials = environmentIn((await succeed(near, "export", "etcdctl")).stdout);
    for (const host of lab.hosts) copyFileSync(join(near.etcd, "etcdutl"), join(host.root, etcdutl));
    await this.#runClient(lab.hosts, "fill", String(keyCount));
    await this.#runClient(lab.hosts, "settle");
    await Promise.all(lab.hosts.map((host) => host.powerLoss()));
    for (const host of lab.hosts) await host.keepDisk();
    await this.keepRecords();
  }

  /** Later runs begin with the operator's records as they are now. */
  keepRecords(): Promise<void> {
    return keepFolder(this.near.folder);
  }

  /** Returns to the filled cluster. @param serving their members serve; the others are stopped, and have no data */
  async reset(serving: readonly LabHost[]): Promise<void> {
    await this.switchOff();
    await resetFolder(this.near.folder);
    await Promise.all(
      this.lab.hosts.map(async (host) => {
        const serves = serving.includes(host);
        await host.resetDisk(serves ? [] : [`${dataFolder}/member`]);
        await host.boot({ awaitsUnits: false });
        if (!serves) await loseData(host);
      }),
    );
    if (serving.length > 0) await this.#runClient(serving, "settle");
  }

  async switchOff(): Promise<void> {
    await Promise.all(this.lab.hosts.map((host) => host.powerLoss()));
    // A killed quorate's own cleanup may remove a file meanwhile, at which rmSync stops without an error.
    await until("the temporary files to be gone", 60_000, () => {
      const left = readdirSync(this.#temporary);
      for (const name of left) rmSync(join(this.#temporary, name), { recursive: true, force: true });
      return left.length === 0;
    });
  }

  async remove(): Promise<void> {
    await this.lab.destroy();
    rmSync(this.#temporary, { recursive: true, force: true });
  }

  /** Kills a member while a client writes to it, and leaves its unit stopped. */
  async killDuringWrites(host: LabHost): Promise<void> {
    const writer = this.#startClient([host], "busy");
    try {
      await writer.nextLine();
      await host.must(killEtcd);
    } finally {
      writer.child.kill("SIGKILL");
    }
  }

  /** Starts `quorate ARGS` behind the link. */
  startQuorate(...args: readonly string[]): ChildProcess {
    return this.far.start(args, { TMPDIR: this.#temporary });
  }

  /** Starts a script of bash behind the link. Its `ssh` and `scp` know the hosts. */
  startScript(script: string): ChildProcess {
    const tools = ["ssh", "scp"].map((tool) => `${tool}() { command ${tool} -F "$QUORATE_SSH_CONFIG" "$@"; }`);
    return this.link.far.start(["bash", "-ec", [...tools, script].join("\n")]);
  }

  /** Runs etcdctl behind the link. @returns milliseconds */
  async etcdctl(host: LabHost, ...args: readonly string[]): Promise<number> {
    const options = { env: this.#environment([host]), timeout: longestMs };
    const ended = await this.link.far.run([join(this.far.etcd, "etcdctl"), ...args], options);
    if (ended.code !== 0) throw new Error(said(ended));
    return ended.took;
  }

  /**
   * Measures from the start of a repair until a client close to the hosts has written, and then kills the repair.
   * @throws Error when the repair fails before that
   */
  async untilFirstWrite(hosts: readonly LabHost[], start: () => ChildProcess): Promise<Crossing> {
    await flushDiskOf(this.lab.folder);
    const writer = this.#startClient(hosts, "first-write");
    let repair: ChildProcess | undefined;
    try {
      await writer.nextLine();
      return await this.link.measure(async () => {
        const begin = performance.now();
        repair = start();
        const written = writer.nextLine();
        await Promise.race([written, endsWell(repair).then(() => written)]);
        return performance.now() - begin;
      });
    } finally {
      repair?.kill("SIGKILL");
      writer.child.kill("SIGKILL");
    }
  }

  #environment(hosts: readonly LabHost[]): Record<string, string> {
    return { ...this.#credentials, ETCDCTL_ENDPOINTS: hosts.map(urlOf).join(",") };
  }

  async #runClient(hosts: readonly LabHost[], ...args: readonly string[]): Promise<void> {
    const ended = await this.lab.run([...client, ...args], { env: this.#environment(hosts), timeout: longestMs });
    if (ended.code !== 0) throw new Error(said(ended));
  }

  #startClient(hosts: readonly LabHost[], job: string): { child: ChildProcess; nextLine(): Promise<void> } {
    const child = this.lab.start([...client, job], { env: this.#environment(hosts) });
    if (child.stdout === null) throw new Error("the client has no output");
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
    const printed = outputOf(child);
    async function nextLine(): Promise<void> {
      if ((await lines.next()).done === true) throw new Error(`the client has ended early\n${printed()}`);
    }
    return { child, nextLine };
  }
}

/** Ends etcd at once, and keeps systemd from starting it again. `kill` fails for a unit that is stopped. */
export const killEtcd = "systemctl kill --signal=KILL etcd || true; systemctl stop etcd";

/**
 * With quorate's check of the peers' hashes, members that start together would wait 14 s for each other. The best steps
 * by hand do without it.
 */
export const withoutInitialCheck =
  "sed -i s/initial-corrupt-check=true/initial-corrupt-check=false/ /etc/systemd/system/etcd.service";

export async function loseData(host: LabHost): Promise<void> {
  await host.must(`${killEtcd}; rm -rf ${dataFolder}/member`);
}

/** Runs `quorate ARGS`. @throws Error when it fails */
export async function succeed(operator: Operator, ...args: string[]): Promise<{ stdout: string; took: number }> {
  const ended = await operator.quorate(args, { timeout: longestMs });
  if (ended.code !== 0) throw new Error(said(ended));
  return ended;
}

/** @returns a function that gives what the process has printed so far */
function outputOf({ stdout, stderr }: ChildProcess): () => string {
  const chunks: Buffer[] = [];
  for (const stream of [stdout, stderr]) stream?.on("data", (chunk: Buffer) => chunks.push(chunk));
  return () => Buffer.concat(chunks).toString();
}

async function endsWell(child: ChildProcess): Promise<void> {
  const printed = outputOf(child);
  await once(child, "close");
  if (child.exitCode !== 0) throw new Error(`the repair ended with ${child.exitCode}\n${printed()}`);
}

let shared: Promise<Site> | undefined;

/** All far cases share one site. Its hosts run only while a case needs them. */
export async function onSite<T>(act: (site: Site) => Promise<T>): Promise<T> {
  const site = await (shared ??= Site.filled());
  return act(site).finally(() => site.switchOff());
}

export async function removeSite(): Promise<void> {
  // A site that could not be filled has removed itself, and its case has reported why.
  const site = await shared?.catch(() => undefined);
  await site?.remove();
}
