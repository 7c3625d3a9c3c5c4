/** Members that end, and what an operator does about them by hand. */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { closeSync, copyFileSync, openSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { followSteps } from "../../../harness/advice/follow.ts";
import type { Finding } from "../../../../src/engine/diagnosis/finding.ts";
import { until } from "../../../lab/execute.ts";
import { etcdFolder } from "../../../support/etcd-binaries.ts";
import type { RealEtcd } from "../../../support/real-etcd.ts";
import type { RealMember } from "../../../support/real-member.ts";
import { userWith } from "../operator.ts";
import { localShell, quoted, type Shell } from "../shell.ts";
import { acceptWrites, memberOf, mustCtl, plainEtcd, untilLogged } from "../staging/plain-etcd.ts";
import type { Line, Scene, Setting } from "../trial.ts";

export const everyLine: readonly Line[] = ["3.4", "3.5", "3.6"];

export const value: string = "a".repeat(900);

export interface Staged {
  readonly etcd: RealEtcd;
  /** The last one. */
  readonly member: RealMember;
  /** It is repaired when the member takes writes, and has the first key. */
  readonly scene: Omit<Scene, "looks">;
}

export async function withKeys(setting: Setting, size: number, args: readonly string[] = []): Promise<Staged> {
  const etcd = await plainEtcd(setting, { size, args });
  const member = memberOf(etcd, `m${size}`);
  await putKeys(etcd, 3);
  const hasKey = async (): Promise<boolean> => {
    const flags = [`--endpoints=${member.clientUrl}`, "--command-timeout=2s"];
    return (await etcd.etcdctl(...flags, "get", "key-0", "--print-value-only")).stdout === `${value}\n`;
  };
  const scene = {
    shell: localShell(etcd.folder, setting.version),
    atFault: [member.name],
    isRepaired: async () => member.pid !== undefined && (await hasKey()) && (await acceptWrites(etcd, [member])),
  };
  return { etcd, member, scene };
}

export async function putKeys(etcd: RealEtcd, count: number): Promise<void> {
  const running = etcd.members.find(({ pid }) => pid !== undefined);
  for (let index = 0; index < count; index += 1)
    await mustCtl(etcd, `--endpoints=${running?.clientUrl}`, "put", `key-${index}`, value);
}

export async function failsWith(member: RealMember, line: RegExp, args: readonly string[] = []): Promise<void> {
  member.start(args);
  await untilLogged(member, line);
  await until(`${member.name} ends`, 60_000, () => member.pid === undefined);
}

export interface OtherStart {
  readonly version: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly user?: { readonly uid: number; readonly gid: number };
}

/** Starts a single member's data with another program, environment or user. */
export function startUnder(member: RealMember, { version, env = {}, user }: OtherStart): ChildProcess {
  const { name, dataDir, logFile, peerUrl, clientUrl } = member;
  const urls = [`--listen-peer-urls=${peerUrl}`, `--listen-client-urls=${clientUrl}`];
  const args = [`--name=${name}`, `--data-dir=${dataDir}`, ...urls, `--advertise-client-urls=${clientUrl}`];
  const cached = join(etcdFolder(version), "etcd");
  // Another user may not enter the home directory, which has the cache.
  const program = user === undefined ? cached : `${dataDir}.etcd`;
  if (program !== cached) copyFileSync(cached, program);
  const log = openSync(logFile, "a");
  const child = spawn(program, args, {
    env,
    stdio: ["ignore", log, log],
    timeout: 120_000,
    ...user,
  });
  closeSync(log);
  return child;
}

export async function failsUnder(member: RealMember, start: OtherStart, text: string): Promise<void> {
  await once(startUnder(member, start), "exit");
  expect(readFileSync(member.logFile, "utf8")).toContain(text);
}

export const moveAside = (path: string): void => renameSync(path, `${path}.aside`);

export interface Following {
  /** The conditions that are true. */
  readonly holds?: RegExp;
  /** The step at which the operator may have to stop. */
  readonly until?: RegExp;
}

/** Does the steps of a finding. A member is then started with its first flags, and those that the steps have set. */
export async function follow(
  etcd: RealEtcd,
  shell: Shell,
  { steps }: Finding,
  following: Following = {},
): Promise<void> {
  const flags = new Map(etcd.members.map(({ name }) => [name, new Map<string, string>()]));
  const user = userWith({
    members: [...flags.keys()],
    addresses: Object.fromEntries(etcd.members.map(({ name, clientUrl }) => [new URL(clientUrl).host, name])),
    run: (argv) => shell(argv.map(quoted).join(" ")),
    stop: (name) => memberOf(etcd, name).stop(),
    start(name) {
      const member = memberOf(etcd, name);
      if (member.pid === undefined)
        member.start([...(flags.get(name) ?? [])].map(([flag, value]) => `--${flag}=${value}`));
    },
    setFlag(name, flag, value) {
      if (value === undefined) flags.get(name)?.delete(flag);
      else flags.get(name)?.set(flag, value);
    },
  });
  const { stuckAt, error } = await followSteps(steps, {
    ...user,
    holds: (condition) => following.holds?.test(condition) ?? false,
    givesName: () => false,
  });
  if (stuckAt !== undefined && following.until?.test(stuckAt) !== true)
    throw new Error(`the operator is stuck at: ${stuckAt}\n${error ?? ""}`);
}

/** Changes the member list, once etcd allows that. */
export const changeMembers = (etcd: RealEtcd, ...args: string[]): Promise<void> =>
  until(`member ${args.join(" ")}`, 60_000, async () => {
    return (await etcd.etcdctl(`--endpoints=${memberOf(etcd, "m1").clientUrl}`, "member", ...args)).code === 0;
  });

export async function idOf(etcd: RealEtcd, name: string): Promise<string> {
  const listed = await mustCtl(etcd, `--endpoints=${memberOf(etcd, "m1").clientUrl}`, "member", "list");
  return new RegExp(`^(\\w+), started, ${name},`, "m").exec(listed)?.[1] ?? "";
}
