/** Judges a generated case: the outside judge, and what the case adds. A function returns its complaint, or nothing. */
import { keysOf, insist, type Keys } from "../harness/etcdctl.ts";
import type { WithEtcdctl } from "../harness/place.ts";
import { hasUsers, hostedOf, placeOf, type RepairCase } from "./case.ts";
import type { Site } from "./site.ts";
import { ballastPrefix } from "./writes.ts";
import { differingNames, judgeWhole, type Complaint } from "../harness/judge.ts";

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
  const keys = { ...(await keysOf(site, through, afterRepairMs, "/")), "/repaired": "yes" };
  const written = await insist(site, through, ["put", "/repaired", "yes"], afterRepairMs).catch(() => undefined);
  if (written === undefined) return `${through} takes no write`;
  await site.restartAll();
  const later = await judgeMembers(site, one, [keys], afterRestartMs[placeOf(one)]);
  return later === undefined ? undefined : `after a restart of all, ${later}`;
}

/** The members that have a host. One that does not serve would take the whole default time of etcdctl. */
const hostedIn = (site: WithEtcdctl, one: RepairCase): WithEtcdctl => ({
  members: hostedOf(one),
  etcdctl: (member, args) => site.etcdctl(member, [...args, "--command-timeout=3s"]),
});

/** The cluster is whole, and has kept what only a case gives it. */
export async function judgeMembers(
  site: WithEtcdctl,
  one: RepairCase,
  keys: readonly Keys[],
  patienceMs: number,
): Promise<Complaint> {
  const hosted = hostedIn(site, one);
  let complaint = await judgeWhole(hosted, { keys, prefix: "/", patienceMs });
  for (const member of hosted.members) complaint ??= await judgeBallast(site, member, one);
  return complaint ?? (await judgeAuthentication(site, hosted.members[0] ?? "", one));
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
