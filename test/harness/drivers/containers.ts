/** An etcd cluster that runs in containers or pods: etcdctl as its judge, and the faults that it can suffer. */
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { crashingQuorate } from "../../support/crashing.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { plainOutput } from "../../support/plain-output.ts";
import { testAuthority } from "../../support/test-certificates.ts";
import { insist, keysOf, memberList, putKeys, untilServing, type Keys, type ListedMember } from "../etcdctl.ts";
import { faults, fillerKey } from "../faults.ts";
import { harm, harms } from "../harms.ts";
import type { Driver } from "../place.ts";
import { type Timed, until, type ExecuteOptions } from "../../lab/execute.ts";
import { seenFromHere } from "../../lab/fault-places.ts";
import { labFolder, project } from "../../lab/folders.ts";
import { quorateLikeOnMac } from "../../lab/like-a-mac.ts";
import type { LabHost } from "../../lab/host.ts";
import type { Lab } from "../../lab/lab.ts";

export interface PlaceOptions {
  /** The operator's machine imitates a Mac. */
  readonly fromMac?: boolean;
  /** Default: 3. */
  readonly members?: 1 | 3;
  /** Default: 3.5.30. */
  readonly version?: string;
  /** Clients and peers need a certificate. It has the members' DNS names, and no address. */
  readonly tls?: boolean;
  /** Authentication is enabled, and ETCD_ROOT_PASSWORD has this password of root. */
  readonly password?: string;
  readonly quotaBytes?: number;
  readonly memoryMiB?: number;
  /** etcd's data directory is `data` inside the volume, and not the volume itself. */
  readonly subdirectory?: boolean;
  /** `--wal-dir`, relative to the volume. */
  readonly walDir?: string;
  /** With `tls`: authentication is enabled, and root has no password. The members' certificate has its name. */
  readonly rootByCertificate?: boolean;
}

export const password = "correct-horse-7";
/** With a quota that a few writes reach. */
export const plain = { quotaBytes: 4 << 20 } satisfies PlaceOptions;
export const secured = { ...plain, tls: true, password, subdirectory: true } satisfies PlaceOptions;

export const volumePath = "/var/lib/etcd";
export const tlsPath = "/etc/etcd/tls";
/** With this limit etcd starts, and is OOM-killed before it serves. */
const tooLittleMiB = 8;
const limitMs = 300_000;

export abstract class Place<Options extends PlaceOptions = PlaceOptions> implements Driver {
  /** The operator's working directory, which is empty at first. */
  readonly folder: string;
  readonly members: readonly string[];
  readonly version: string;
  /** quorate's flag that selects this cluster, with its value. */
  abstract readonly words: readonly string[];
  /** What `--name` must repeat. */
  abstract readonly clusterName: string;
  readonly password: string | undefined;
  protected readonly scheme: "http" | "https";
  readonly lab: Lab;
  readonly host: LabHost;
  /** Of the Compose project, the container or the namespace. */
  readonly name: string;
  readonly options: Options;

  constructor(lab: Lab, host: LabHost, name: string, options: Options) {
    this.lab = lab;
    this.host = host;
    this.name = name;
    this.options = options;
    this.password = options.password;
    this.folder = mkdtempSync(join(lab.folder, `${name}-`));
    this.members = Array.from({ length: options.members ?? 3 }, (_, index) => `etcd-${index}`);
    this.version = options.version ?? "3.5.30";
    this.scheme = options.tls === true ? "https" : "http";
  }

  /** Runs this checkout's quorate with exactly these arguments. */
  abstract quorate(args: readonly string[], options?: ExecuteOptions): Promise<Timed>;
  /** Applies the owner's files again, and replaces every container. It resolves when all members serve. */
  abstract reapply(): Promise<void>;
  /** `KIND/NAME` of every container and volume, or pod and claim, sorted: a helper that is left shows here. */
  abstract objects(): Promise<readonly string[]>;
  /** Removes the cluster with its data. */
  abstract remove(): Promise<void>;
  /** The directory on the host that is the member's volume. */
  abstract volumeOf(member: string): string;
  /** The DNS name in the member's URLs. */
  abstract addressOf(member: string): string;
  /** The words of a command on the host which runs the command that follows in the member's container. */
  protected abstract enter(member: string): readonly string[];
  /** How often the member's etcd has exited in its present container or pod. */
  protected abstract exitsOf(member: string): Promise<number>;
  protected abstract wasOomKilled(member: string): Promise<boolean>;
  /** Changes the owner's files, and applies them, so that the last member runs with this limit. */
  protected abstract limitMemory(mebibytes: number): Promise<void>;

  /** The environment of the operator's commands. */
  get env(): Readonly<Record<string, string>> {
    return {
      QUORATE_CACHE: join(labFolder, "quorate-cache"),
      XDG_STATE_HOME: join(this.folder, "state"),
      PATH: `${etcdFolder(this.version)}:${process.env["PATH"] ?? ""}`,
      ...plainOutput,
    };
  }

  /** As `words`, for a command on the operator's machine. */
  get operatorWords(): readonly string[] {
    return this.words;
  }

  /** Runs quorate on the operator's machine. @param killedAt the step boundary at which it is killed */
  asOperator(args: readonly string[], options: ExecuteOptions = {}, killedAt?: number): Promise<Timed> {
    const program = killedAt === undefined ? [join(project, "dist/cli/main.js")] : crashingQuorate(killedAt);
    const settings = { cwd: this.folder, timeout: limitMs, ...options, env: { ...this.env, ...options.env } };
    if (this.options.fromMac === true) return quorateLikeOnMac(this.lab, args, settings);
    return this.lab.run([process.execPath, ...program, ...args], settings);
  }

  /** Runs quorate on the operator's machine, and kills it at the n-th boundary of its steps. */
  killedAt(boundary: number, args: readonly string[]): Promise<Timed> {
    return this.asOperator(args, {}, boundary);
  }

  /** Runs etcdctl in the member's container, against that member alone. */
  etcdctl(member: string, args: readonly string[], input?: string): Promise<Timed> {
    const { tls, password } = this.options;
    const flags = [`--endpoints=${this.urlOf(member, 2379)}`, "--dial-timeout=20s", "--command-timeout=20s"];
    if (tls === true) flags.push(`--cacert=${tlsPath}/ca.crt`, `--cert=${tlsPath}/tls.crt`, `--key=${tlsPath}/tls.key`);
    if (password !== undefined) flags.push(`--user=root:${password}`);
    return this.host.exec(quoted([...this.enter(member), "etcdctl", ...flags, ...args]), { input: input ?? "" });
  }

  /** Repeats a command until etcd accepts it. @returns its output @throws Error with the last refusal */
  insist(member: string, args: readonly string[]): Promise<string> {
    return insist(this, member, args, limitMs);
  }

  /** Writes `/PREFIX/0` and so on in one transaction; at most 128. @returns the acknowledged keys and values */
  putKeys(count = 20, prefix = "kept", through = "etcd-0"): Promise<Keys> {
    return putKeys(this, through, prefix, count);
  }

  /** Every key and value that the member has, except the filler of `fillQuota`. The read needs a quorum. */
  keysOf(member: string): Promise<Keys> {
    return keysOf(this, member, limitMs);
  }

  /** `keysOf` each member, in their order. */
  keysOfAll(): Promise<readonly Keys[]> {
    return Promise.all(this.members.map((member) => this.keysOf(member)));
  }

  /** Sorted by name. */
  memberList(through = "etcd-0"): Promise<readonly ListedMember[]> {
    return memberList(this, through, limitMs);
  }

  untilServing(): Promise<void> {
    return untilServing(this, limitMs);
  }

  dataOf(member: string): string {
    return join(seenFromHere(this.host, this.volumeOf(member)), this.options.subdirectory === true ? "data" : "");
  }

  /** Resolves when the members crash-loop. */
  whileDown(members: readonly string[], work: () => void): Promise<void> {
    return this.#spoil(members, work, true);
  }

  /** Resolves when the members crash-loop; a single member bootstraps an empty cluster instead. */
  async emptyVolume(...members: readonly string[]): Promise<void> {
    const empty = (): void => {
      for (const member of members) harms.emptied(seenFromHere(this.host, this.volumeOf(member)));
    };
    await this.#spoil(members, empty, this.members.length > 1);
  }

  /** Overwrites both meta pages of the database. Resolves when the members crash-loop. */
  damageDatabase(...members: readonly string[]): Promise<void> {
    return harm(this, "meta pages overwritten", members);
  }

  /** Damages etcd-1 and etcd-2. Two that are emptied may bootstrap again, and then catch up by themselves. */
  loseQuorum(): Promise<void> {
    return this.damageDatabase("etcd-1", "etcd-2");
  }

  /** Removes the member from etcd's list. Resolves when it crash-loops. */
  async removeMember(member: string): Promise<void> {
    const before = await this.exitsOf(member);
    await this.insist(this.#otherThan(member), ["member", "remove", await this.#idOf(member)]);
    await this.#untilExits(member, before + 2);
  }

  /** Leaves the state after a move: etcd's list has an old address, under which the member is no longer found. */
  async changeAddress(member: string): Promise<void> {
    const former = `--peer-urls=${this.scheme}://former-${this.addressOf(member)}:2380`;
    await this.insist(this.#otherThan(member), ["member", "update", await this.#idOf(member), former]);
    // Its old connections would last.
    await this.#spoil([member], () => undefined, false);
  }

  /** Overwrites one key until etcd raises NOSPACE, so history is the cause. It needs `quotaBytes`, such as 4 MiB. */
  async fillQuota(through = "etcd-0"): Promise<void> {
    if (this.options.quotaBytes === undefined) throw new Error("fillQuota needs a cluster with quotaBytes");
    await faults.NOSPACE.stage(this, [through]);
  }

  /** Gives the last member too little memory. @returns its name, when it has been OOM-killed twice */
  async starveMemory(): Promise<string> {
    const member = `etcd-${this.members.length - 1}`;
    // A small etcd lives with the least limit. These writes are refused, but each start reads them from the log.
    for (let count = 0; count < 30; count++)
      await this.etcdctl("etcd-0", ["put", "--lease=1", fillerKey], "x".repeat(500_000));
    await this.limitMemory(tooLittleMiB);
    await slowlyUntil(
      `${member} to be OOM-killed`,
      async () => (await this.wasOomKilled(member)) && (await this.exitsOf(member)) >= 2,
    );
    return member;
  }

  protected urlOf(member: string, port: number): string {
    return `${this.scheme}://${this.addressOf(member)}:${port}`;
  }

  /** etcd's flags without their dashes. @param member its name, or what stands for it in a template */
  protected settingsOf(member: string): Record<string, string> {
    const { tls, quotaBytes, subdirectory, walDir } = this.options;
    const settings: Record<string, string> = {
      name: member,
      "data-dir": subdirectory === true ? `${volumePath}/data` : volumePath,
      "listen-client-urls": `${this.scheme}://0.0.0.0:2379`,
      "advertise-client-urls": this.urlOf(member, 2379),
      "listen-peer-urls": `${this.scheme}://0.0.0.0:2380`,
      "initial-advertise-peer-urls": this.urlOf(member, 2380),
      "initial-cluster": this.members.map((name) => `${name}=${this.urlOf(name, 2380)}`).join(","),
      "initial-cluster-token": this.name,
      "initial-cluster-state": "new",
      // The members share two cores with their engine or control plane, where heartbeats of 100 ms are late.
      "heartbeat-interval": "400",
      "election-timeout": "2000",
    };
    if (walDir !== undefined) settings["wal-dir"] = `${volumePath}/${walDir}`;
    if (quotaBytes !== undefined) settings["quota-backend-bytes"] = String(quotaBytes);
    for (const side of tls === true ? ["", "peer-"] : []) {
      settings[`${side}cert-file`] = `${tlsPath}/tls.crt`;
      settings[`${side}key-file`] = `${tlsPath}/tls.key`;
      settings[`${side}trusted-ca-file`] = `${tlsPath}/ca.crt`;
      settings[`${side}client-cert-auth`] = "true";
    }
    return settings;
  }

  /** A new CA, and one certificate for all members, by the names of their files in `tlsPath`. */
  protected issueCertificates(): Record<string, string> {
    const authority = testAuthority(mkdtempSync(join(this.lab.folder, "ca-")));
    const names = this.members.map((member) => `DNS:${this.addressOf(member)}`);
    const { cert, key } = authority.issue(this.options.rootByCertificate === true ? "root" : "etcd", names);
    return { "ca.crt": authority.ca, "tls.crt": cert, "tls.key": key };
  }

  /** Waits for the new members, and enables authentication if the cluster is to have it. */
  protected async finishBootstrap(): Promise<void> {
    await this.untilServing();
    const { password, rootByCertificate } = this.options;
    if (password === undefined && rootByCertificate !== true) return;
    const root = password === undefined ? ["root", "--no-password"] : [`root:${password}`];
    await this.insist("etcd-0", ["user", "add", ...root]);
    await this.insist("etcd-0", ["auth", "enable"]);
  }

  /** Pauses the members' processes, does the work, and kills them: their supervisor starts them again. */
  async #spoil(members: readonly string[], work: () => void, crashLoops: boolean): Promise<void> {
    const before = await Promise.all(members.map((member) => this.exitsOf(member)));
    const paused = await this.host.must(`set -e
      for volume in ${quoted(members.map((member) => this.volumeOf(member)))}; do
        for pid in $(pgrep -x etcd); do
          if [ /proc/$pid/root${volumePath} -ef "$volume" ]; then kill -STOP $pid; printf '%s ' $pid; fi
        done
      done`);
    work();
    if (paused !== "") await this.host.must(`kill -KILL ${paused}`);
    if (!crashLoops) return await this.untilServing();
    for (const [index, member] of members.entries()) await this.#untilExits(member, (before[index] ?? 0) + 2);
  }

  #untilExits(member: string, count: number): Promise<void> {
    return slowlyUntil(`${member} to crash-loop`, async () => (await this.exitsOf(member)) >= count);
  }

  #otherThan(member: string): string {
    return this.members.find((name) => name !== member) ?? member;
  }

  async #idOf(member: string): Promise<string> {
    const listed = (await this.memberList(member)).find(({ name }) => name === member);
    if (listed === undefined) throw new Error(`etcd lists no member ${member}`);
    return listed.id;
  }
}

/** Words as a command of the shell. */
export const quoted = (words: readonly string[]): string =>
  words.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(" ");

/** Polls twice a second, since each question starts a program. */
export function slowlyUntil(what: string, ask: () => Promise<boolean>): Promise<void> {
  return until(what, limitMs, async () => (await ask()) || (await pause(500, false)));
}
