/** Judges a repair with etcdctl and the owner's files. Each function returns its complaint, or nothing. */
import { setTimeout as pause } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { insist, memberList, type Keys } from "../harness/etcdctl.ts";
import type { WithEtcdctl } from "../harness/place.ts";
import { hasUsers, hostedOf, placeOf, type RepairCase } from "./case.ts";
import type { Site } from "./site.ts";
import { ballastPrefix } from "./writes.ts";

export type Complaint = string | undefined;

export interface Expected {
  /** All members must have the same one of these. */
  readonly keys: readonly Keys[];
  readonly files: Readonly<Record<string, string>>;
}

export type JudgedSite = WithEtcdctl & Pick<Site, "ownersFiles" | "restartAll">;

/** A repair has waited for its members already. */
const afterRepairMs = 15_000;
const afterRestartMs = { units: 45_000, docker: 60_000, pods: 180_000 };

/** @param judgeMore runs once all members serve, and before their restart */
export async function judgeRepair(
  site: JudgedSite,
  one: RepairCase,
  expected: Expected,
  judgeMore?: () => Promise<Complaint>,
): Promise<Complaint> {
  const complaint =
    (await judgeMembers(site, one, expected.keys, afterRepairMs)) ??
    (await judgeFiles(site, expected)) ??
    (await judgeMore?.());
  if (complaint !== undefined) return complaint;
  const through = hostedOf(one).at(-1) ?? "";
  const keys = { ...(await readKeys(site, through, afterRepairMs)), "/repaired": "yes" };
  const written = await insist(site, through, ["put", "/repaired", "yes"], afterRepairMs).catch(() => undefined);
  if (written === undefined) return `${through} takes no write`;
  await site.restartAll();
  const later = await judgeMembers(site, one, [keys], afterRestartMs[placeOf(one)]);
  return later === undefined ? undefined : `after a restart of all, ${later}`;
}

/** It only reads, since a write to a cluster that is not whole could fork its data. */
export async function judgeMembers(
  site: WithEtcdctl,
  one: RepairCase,
  accepted: readonly Keys[],
  patienceMs: number,
): Promise<Complaint> {
  const hosted = hostedOf(one);
  const copies = await Promise.all(hosted.map((member) => readKeys(site, member, patienceMs)));
  const down = hosted.filter((_, index) => copies[index] === undefined);
  if (down.length > 0) return `not serving: ${down.join(", ")}`;
  const wanted = accepted.find((keys) => isDeepStrictEqual(keys, copies[0])) ?? accepted[0] ?? {};
  for (const [index, member] of hosted.entries()) {
    const wrong = differingNames(wanted, copies[index] ?? {});
    if (wrong.length > 0) return `${member} differs in ${wrong.length} keys, such as ${wrong.slice(0, 3).join(", ")}`;
    const complaint = (await judgeList(site, member, hosted)) ?? (await judgeBallast(site, member, one));
    if (complaint !== undefined) return complaint;
  }
  return await judgeAuthentication(site, hosted[0] ?? "", one);
}

/** The read is linearizable. @returns nothing if the member does not serve */
async function readKeys(site: WithEtcdctl, member: string, patienceMs: number): Promise<Keys | undefined> {
  const end = Date.now() + patienceMs;
  for (;;) {
    const { code, stdout } = await site.etcdctl(member, ["get", "/", "--prefix", "--command-timeout=3s"]);
    if (code === 0)
      return Object.fromEntries([...stdout.matchAll(/(.+)\n(.*)\n/g)].map(([, key = "", value = ""]) => [key, value]));
    if (Date.now() >= end) return undefined;
    await pause(500);
  }
}

/** A dead voter that stays in the list counts against the quorum, so it must be gone too. */
async function judgeList(site: WithEtcdctl, member: string, hosted: readonly string[]): Promise<Complaint> {
  const entries = await memberList(site, member, afterRepairMs);
  const listed = entries.map(({ name, peerUrl, isLearner }) => `${name || peerUrl}${isLearner ? " (learner)" : ""}`);
  return isDeepStrictEqual(listed, hosted) ? undefined : `${member} lists ${listed.join(", ")}`;
}

export async function judgePeerUrls(site: WithEtcdctl, one: RepairCase): Promise<Complaint> {
  if (one.peerUrls !== 2) return undefined;
  const answer = await insist(site, hostedOf(one)[0] ?? "", ["member", "list", "--write-out=json"]);
  const { members } = JSON.parse(answer) as { members: { name: string; peerURLs: string[] }[] };
  const changed = members.find(({ peerURLs }) => peerURLs.length !== 2);
  return changed && `${changed.name} is listed at ${changed.peerURLs.join(", ")}, and had two peer URLs`;
}

async function judgeBallast(site: WithEtcdctl, member: string, { megabytes }: RepairCase): Promise<Complaint> {
  if (megabytes === undefined) return undefined;
  const answer = await insist(site, member, ["get", ballastPrefix, "--prefix", "--keys-only"]);
  const count = answer.split(ballastPrefix).length - 1;
  return count === megabytes ? undefined : `${member} has ${count} of ${megabytes} large keys`;
}

/** etcd lets a wrong password pass only while authentication is disabled. */
async function judgeAuthentication(site: WithEtcdctl, member: string, one: RepairCase): Promise<Complaint> {
  if (!hasUsers(one)) return undefined;
  const { code } = await site.etcdctl(member, ["get", "/", "--user=root:wrong"]);
  return code === 0 ? "authentication is disabled" : undefined;
}

async function judgeFiles(site: JudgedSite, { files }: Expected): Promise<Complaint> {
  const changed = differingNames(files, await site.ownersFiles());
  return changed.length === 0 ? undefined : `the owner's files have changed: ${changed.join(", ")}`;
}

const differingNames = (one: Keys, other: Keys): string[] =>
  Object.keys({ ...one, ...other }).filter((name) => one[name] !== other[name]);
