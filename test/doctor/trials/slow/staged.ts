/** Running clusters in which a trial causes its fault: plain etcd, or one that quorate has built. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { openClient, type EtcdClient } from "../../../etcd-client/client.ts";
import { until } from "../../../lab/execute.ts";
import { realEtcd, type RealEtcd } from "../../../support/real-etcd.ts";
import { clientOptions } from "../../../workload/child.ts";
import { localShell, type Shell } from "../shell.ts";
import type { Setting } from "../trial.ts";
import { LocalCluster } from "../../../harness/local/cluster.ts";
import { pidsWith } from "../../../support/processes.ts";

export interface StagedMember {
  readonly name: string;
  readonly logFile: string;
  readonly client: EtcdClient;
  pid(): number;
}

export interface Staged {
  readonly members: readonly StagedMember[];
  readonly shell: Shell;
  /** Arguments of `quorate doctor`. */
  readonly endpoints: readonly string[];
  readonly logs: readonly string[];
}

const deadline = 30_000;

export interface PlainOptions {
  /** 3 by default. */
  readonly size?: number;
  readonly flags?: readonly string[];
  readonly tls?: true;
}

/** Members that are not started yet. 3.4 logs plain text, as it does by default. */
export async function plainEtcd(setting: Setting, options: PlainOptions = {}): Promise<RealEtcd> {
  const { version } = setting;
  const { size = 3, flags = [], tls = false } = options;
  const args = version.startsWith("3.4.") ? ["--logger=capnslog", ...flags] : flags;
  const etcd = await realEtcd({ version, size, args, tls, start: false });
  setting.atEnd(() => etcd.remove());
  return etcd;
}

/** @param flagsOf more flags for the member with this index */
export async function started(
  setting: Setting,
  etcd: RealEtcd,
  flagsOf: (index: number) => readonly string[] = () => [],
): Promise<Staged> {
  for (const [index, member] of etcd.members.entries()) {
    member.start(flagsOf(index));
    // Members that start at the same time wait several seconds for each other.
    if (index === 0) await until("the first member", 60_000, () => /starting|started/.test(member.lastLog(100)));
  }
  await etcd.ready();
  return stagedOf(setting, etcd);
}

function stagedOf(setting: Setting, etcd: RealEtcd): Staged {
  const { tls, authority, client: pair } = etcd;
  const login = pair && authority ? ["--cacert", authority.caFile, "--cert", pair.certFile, "--key", pair.keyFile] : [];
  const members = etcd.members.map((member): StagedMember => {
    const client = openClient(member.clientUrl, { tls: async () => tls, deadline });
    setting.atEnd(() => client.close());
    return { name: member.name, logFile: member.logFile, client, pid: () => must(member.pid, `${member.name} runs`) };
  });
  return {
    members,
    shell: localShell(etcd.folder, etcd.version),
    endpoints: ["--endpoints", members.map(({ client }) => client.url).join(","), ...login],
    logs: logsOf(members),
  };
}

export async function plainCluster(setting: Setting, options?: PlainOptions): Promise<Staged> {
  return started(setting, await plainEtcd(setting, options));
}

/** Three members with TLS. Its shell is in the folder of the cluster file, so doctor needs no argument. */
export async function builtCluster(setting: Setting): Promise<Staged> {
  const cluster = new LocalCluster(setting.version);
  setting.atEnd(() => cluster.leave());
  await cluster.start();
  const exported = clientOptions(await cluster.etcdctlVariables());
  const files = must(exported.files, "the cluster has TLS");
  const read = (path: string): string => readFileSync(path, "utf8");
  const identity = { ca: read(files.ca), cert: read(files.cert), key: read(files.key) };
  const members = exported.endpoints.map((url, index): StagedMember => {
    const name = `etcd-${index}`;
    const client = openClient(url, { tls: async () => identity, deadline });
    setting.atEnd(() => client.close());
    const data = cluster.dataOf(name);
    return { name, client, logFile: logFileBelow(join(data, "..")), pid: () => pidWith(`--data-dir=${data}`) };
  });
  const login = ["--cacert", files.ca, "--cert", files.cert, "--key", files.key];
  return {
    members,
    shell: localShell(cluster.folder, setting.version, { QUORATE_CACHE: cluster.env.QUORATE_CACHE }),
    endpoints: ["--endpoints", exported.endpoints.join(","), ...login],
    logs: logsOf(members),
  };
}

export const logsOf = (members: readonly StagedMember[]): string[] => [
  "--logs",
  ...members.map(({ logFile }) => logFile),
];

export interface Roles {
  readonly leader: StagedMember;
  readonly follower: StagedMember;
  readonly other: StagedMember;
}

export async function rolesIn({ members }: Staged): Promise<Roles> {
  let leader: StagedMember | undefined;
  await until("a leader", 60_000, async () => {
    const statuses = await Promise.all(members.map(({ client }) => client.maintenance.status()));
    leader = members[statuses.findIndex(({ header, leader }) => header?.memberId === leader)];
    return leader !== undefined;
  });
  const [follower, other] = members.filter((member) => member !== leader);
  return {
    leader: must(leader, "there is a leader"),
    follower: must(follower, "there is a follower"),
    other: must(other, "there are two followers"),
  };
}

export const linesWith = ({ logFile }: Pick<StagedMember, "logFile">, pattern: RegExp): number =>
  readFileSync(logFile, "utf8")
    .split("\n")
    .filter((line) => pattern.test(line)).length;

export function untilLogged(member: StagedMember, pattern: RegExp, lines: number): Promise<void> {
  return until(`${lines} lines ${pattern} of ${member.name}`, 90_000, () => linesWith(member, pattern) >= lines);
}

/** Of a member without TLS. @returns NaN when it has no such metric */
export async function metricOf({ client }: StagedMember, name: string): Promise<number> {
  const text = await (await fetch(`${client.url}/metrics`, { signal: AbortSignal.timeout(deadline) })).text();
  const line = text.split("\n").find((one) => one.startsWith(`${name} `));
  return Number(line?.slice(name.length));
}

export function must<T>(value: T | undefined, claim: string): T {
  if (value === undefined) throw new Error(`it is not true that ${claim}`);
  return value;
}

function logFileBelow(folder: string): string {
  const found = readdirSync(folder, { recursive: true, encoding: "utf8" }).find((path) => path.endsWith("etcd.log"));
  return join(folder, must(found, `${folder} has a log`));
}

const pidWith = (argument: string): number => must(pidsWith(argument)[0], `a process has ${argument}`);
