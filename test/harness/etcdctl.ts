/** What etcdctl sees of a cluster, in any place. */
import { setTimeout as pause } from "node:timers/promises";
import { fillerKey } from "./faults.ts";
import type { WithEtcdctl } from "./place.ts";

export type Keys = Readonly<Record<string, string>>;

export interface ListedMember {
  readonly id: string;
  /** Empty until the member has started. */
  readonly name: string;
  readonly peerUrl: string;
  readonly isLearner: boolean;
}

const limitMs = 90_000;

/** Repeats a command until etcd accepts it. @returns its output @throws Error with the last refusal */
export async function insist(
  place: WithEtcdctl,
  member: string,
  args: readonly string[],
  patienceMs = limitMs,
): Promise<string> {
  const end = Date.now() + patienceMs;
  for (;;) {
    const { code, stdout, stderr } = await place.etcdctl(member, args);
    if (code === 0) return stdout;
    if (Date.now() >= end) throw new Error(`etcdctl ${args.join(" ")} keeps failing on ${member}\n${stderr}`);
    await pause(500);
  }
}

export async function untilServing(place: WithEtcdctl, patienceMs = limitMs): Promise<void> {
  for (const member of place.members) await insist(place, member, ["get", "/", "--keys-only"], patienceMs);
}

/** Writes `/PREFIX/0` and so on in one transaction; at most 128. @returns the acknowledged keys and values */
export async function putKeys(place: WithEtcdctl, through: string, prefix: string, count: number): Promise<Keys> {
  const pairs = Array.from({ length: count }, (_, index) => [`/${prefix}/${index}`, `${prefix}-${index}`] as const);
  const puts = pairs.map(([key, value]) => `put ${key} ${value}\n`).join("");
  const { code, stdout, stderr } = await place.etcdctl(through, ["txn"], `\n${puts}\n\n`);
  if (code !== 0 || !stdout.startsWith("SUCCESS")) throw new Error(`etcd took no keys\n${stdout}${stderr}`);
  return Object.fromEntries(pairs);
}

/** The filler of NOSPACE, and what Kubernetes writes by itself. */
const isForeign = (key: string): boolean =>
  [fillerKey, "compact_rev_key"].includes(key) || key.startsWith("/registry/");

/** Every key and value that a test has written, as the member has them. The read needs a quorum. */
export async function keysOf(place: WithEtcdctl, member: string, patienceMs = limitMs, prefix = ""): Promise<Keys> {
  const answer = await insist(place, member, ["get", prefix, "--prefix", "--write-out=json"], patienceMs);
  const { kvs = [] } = JSON.parse(answer) as { kvs?: { key: string; value?: string }[] };
  const decoded = (text = ""): string => Buffer.from(text, "base64").toString();
  const pairs = kvs.map(({ key, value }) => [decoded(key), decoded(value)] as const);
  return Object.fromEntries(pairs.filter(([key]) => !isForeign(key)));
}

/** Sorted by name. */
export async function memberList(
  place: WithEtcdctl,
  through: string,
  patienceMs = limitMs,
): Promise<readonly ListedMember[]> {
  const lines = (await insist(place, through, ["member", "list"], patienceMs)).trim().split("\n");
  const listed = lines.map((line) => {
    const [id = "", , name = "", peerUrl = "", , isLearner] = line.split(", ");
    return { id, name, peerUrl, isLearner: isLearner === "true" };
  });
  return listed.sort((a, b) => a.name.localeCompare(b.name));
}

/** After an election the new leader knows nothing of what a member has lost, and fills it without a repair. */
export async function makeLeader(place: WithEtcdctl, member: string): Promise<void> {
  const id = (await memberList(place, member)).find(({ name }) => name === member)?.id;
  if (id === undefined) throw new Error(`etcd lists no member ${member}`);
  // Only the leader accepts the request, also for itself.
  for (const asked of place.members) if ((await place.etcdctl(asked, ["move-leader", id])).code === 0) return;
  throw new Error(`leadership was not transferred to ${member}`);
}
