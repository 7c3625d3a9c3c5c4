/** The lab of one life: its hosts and their disks, the two operators' directories, and etcdctl. */
import type { ChildProcess } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { Disk } from "../../lab/disks.ts";
import type { Ended } from "../../support/ended.ts";
import { labFolder } from "../../lab/folders.ts";
import type { LabHost } from "../../lab/host.ts";
import { createLab, type Lab } from "../../lab/lab.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { plainOutput } from "../../support/plain-output.ts";
import { usualVersion } from "../cases.ts";
import { application } from "./clients.ts";
import { clusterName, disks, edited, memberAt, urlOf, type LifeFile, type Member } from "./cluster-file.ts";
import { seats, type Life, type Seat, type Turn } from "./life.ts";

type Traits = Pick<Life, "data" | "lacksAuth" | "hasDebian13"> & { readonly disksCanHang?: boolean };

export type Desk = "operator" | "colleague";

/** A certificate that `quorate certs issue` has written, with its key and its CAs. */
export interface Credentials {
  readonly name: string;
  readonly directory: string;
}

/** An `undo` or an edit after a kill may name a lost host again, which then needs another successor. */
function sparesFor({ operation, fault }: Turn): number {
  const ofOperation = { recover: 2, undo: 2, successor: 1 }[operation.kind as string] ?? 0;
  if (fault?.kind === "kill") return 2 * ofOperation;
  return ofOperation + (fault !== undefined && "stays" in fault && fault.stays === "for-good" ? 1 : 0);
}

export class Site {
  /** What the operator wants. `undo` changes the file itself, so `reread` follows each command. */
  file: LifeFile;
  /** Only one data directory of a life can be the mount point of that disk. */
  hasUsedWholeDisk = false;
  readonly #disksCanHang: boolean;
  readonly #disks = new Map<LabHost, Disk[]>();
  readonly lab: Lab;
  private readonly build: string;

  private constructor(lab: Lab, build: string, life: Traits) {
    this.lab = lab;
    this.build = build;
    this.#disksCanHang = life.disksCanHang === true;
    const members = seats.map((seat) => memberAt(`etcd-${seat}`, lab.hosts[seat]!.address));
    this.file = edited(
      { name: clusterName, etcd: { version: usualVersion }, members },
      {
        "ssh.user": "root",
        "auth.enabled": life.lacksAuth ? undefined : true,
        "auth.accept-weak-roles": life.lacksAuth ? undefined : true,
        // Otherwise an undo could take the application's user away.
        [`auth.users.${application}`]: life.lacksAuth ? undefined : { certificate: true, roles: ["root"] },
        release: { sources: ["given"], from: etcdFolder(usualVersion) },
        "paths.data": life.data === "own-disk" ? `${disks.first}/etcd` : undefined,
      },
    );
    mkdirSync(this.directoryOf("operator"));
  }

  /** No host runs yet. */
  static of(life: Life, build: string): Promise<Site> {
    const spares = life.turns.reduce((sum, turn) => sum + sparesFor(turn), 0);
    const disksCanHang = life.turns.some(({ fault }) => fault?.kind === "hung");
    return Site.withSpares(spares, { ...life, disksCanHang }, build);
  }

  static async withSpares(spares: number, life: Traits, build: string): Promise<Site> {
    const length = seats.length + spares;
    // No address is the beginning of another one.
    const hosts = Array.from({ length }, (_, at) => ({ name: `h${at}`, address: `10.64.3.${100 + at}` }));
    const hasDebian13 = (): boolean => life.hasDebian13 === true;
    return new Site(await createLab({ hosts, hasDebian13, startsOff: true, quickSsh: true }), build, life);
  }

  /** The hosts that have been switched on at some time. */
  get usedHosts(): LabHost[] {
    return [...this.#disks.keys()];
  }

  async bootNext(): Promise<LabHost> {
    const host = this.lab.hosts[this.#disks.size];
    if (host === undefined) throw new Error("the life has no spare host left");
    this.#disks.set(host, []);
    this.#disks.set(host, await Disk.mountOn(host, Object.values(disks), this.#disksCanHang));
    await host.boot();
    return host;
  }

  memberIn(seat: Seat): Member {
    return this.file.members[seat]!;
  }

  hostOf({ address }: Member): LabHost {
    return this.lab.hosts.find((host) => host.address === address)!;
  }

  diskWith(host: LabHost, path: string): Disk {
    return this.#disks.get(host)!.findLast((disk) => path.startsWith(disk.path))!;
  }

  directoryOf(desk: Desk): string {
    return join(this.lab.folder, desk);
  }

  /** Both operators have the same file, as from version control. */
  write(file: LifeFile, desk: Desk = "operator"): void {
    this.file = file;
    writeFileSync(join(this.directoryOf(desk), "cluster.yaml"), stringify(file));
  }

  reread(): void {
    this.file = parse(readFileSync(join(this.directoryOf("operator"), "cluster.yaml"), "utf8")) as LifeFile;
  }

  /** Gives the colleague the operator's present records, with the backups in them. */
  shareRecords(): void {
    rmSync(this.directoryOf("colleague"), { recursive: true, force: true });
    cpSync(this.directoryOf("operator"), this.directoryOf("colleague"), { recursive: true, verbatimSymlinks: true });
  }

  /** Names a spare host in this member's place. */
  async nameSuccessor(seat: Seat, name = this.memberIn(seat).name): Promise<void> {
    const { address } = await this.bootNext();
    this.write(edited(this.file, { [`members.${seat}.name`]: name, [`members.${seat}.address`]: address }));
  }

  startQuorate(words: readonly string[], desk: Desk): ChildProcess {
    return this.startIn(this.directoryOf(desk), words);
  }

  /** @param hostname of the machine on which quorate believes to run; by default, this machine's */
  startIn(cwd: string, words: readonly string[], hostname?: string): ChildProcess {
    const rename = 'echo "$0" >/proc/sys/kernel/hostname && exec "$@"';
    const named = hostname === undefined ? [] : ["unshare", "--uts", "sh", "-c", rename, hostname];
    const env = { QUORATE_CACHE: join(labFolder, "quorate-cache"), ...plainOutput };
    const main = join(this.build, "dist", "cli", "main.js");
    return this.lab.start([...named, process.execPath, main, ...words], { cwd, env });
  }

  /** Each call is a new process, and so a new connection. */
  etcdctl(as: Credentials, members: readonly Member[], args: readonly string[], seconds: number): Promise<Ended> {
    const flags = {
      endpoints: [...new Set(members.map((member) => urlOf(member, "client")))].join(),
      cacert: join(as.directory, "ca.pem"),
      cert: join(as.directory, `${as.name}.pem`),
      key: join(as.directory, `${as.name}-key.pem`),
      "dial-timeout": `${seconds}s`,
      "command-timeout": `${seconds}s`,
    };
    const options = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
    return this.lab.run([join(etcdFolder(usualVersion), "etcdctl"), ...options, ...args]);
  }

  describeAccess(): string {
    const { name, env } = this.lab;
    const enter = `QUORATE_SSH_CONFIG=${env["QUORATE_SSH_CONFIG"]} nsenter --net=/run/netns/${name}`;
    return `cd ${this.directoryOf("operator")} && ${enter} node ${this.build}/dist/cli/main.js status`;
  }

  async thawDisks(): Promise<void> {
    for (const disk of [...this.#disks.values()].flat()) await disk.thaw();
  }

  async destroy(): Promise<void> {
    await this.thawDisks();
    for (const disk of [...this.#disks.values()].flat()) disk.stopFilling();
    await this.lab.destroy();
  }
}
