/** A new restore: fetches the snapshot, chooses version, token and revision, and checks that it can be restored. */
import { randomBytes } from "node:crypto";
import { supervisorOf } from "../../adapters/host/places/supervisors.ts";
import { ifQuorateError, QuorateError } from "../../base/errors/errors.ts";
import { compareVersions } from "../../base/versions/versions.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { canServeV2, servesV2 } from "../../data/backup/v2-part.ts";
import { leftOutOf } from "../../data/coordination/coordination.ts";
import { putsOf, v2KeysWith, v2KeysWithout } from "../../data/coordination/old-data.ts";
import { rootsIn, usersInFile } from "../../data/salvage/stored-users.ts";
import { userDifferences } from "../../data/salvage/user-differences.ts";
import { judgeCopies } from "../../engine/copies/judge-copies.ts";
import { servedCopy } from "../../engine/copies/served-copy.ts";
import { factsOf, plannedClusterId } from "../../engine/observe/facts-of.ts";
import { servingIn } from "../../engine/observe/observation.ts";
import { latestRestore, pointOf, type RestoreRecord } from "../../engine/observe/restore-record.ts";
import { positionAfter, positionAt } from "../../engine/recovery/index-jump.ts";
import type { ChangedPeerUrl, PreparedRestore } from "../../engine/plan/restoration.ts";
import { revisionAfter, type KnownRevision } from "../../engine/plan/revision-bump.ts";
import { platformKeeps, platformOfCluster } from "../../platforms/of-cluster.ts";
import type { World } from "../../world/world.ts";
import type { Survey } from "../run/survey/survey.ts";
import { asUnfit, contentOf, fitSnapshot, oldDataOf } from "./fit-snapshot.ts";
import { keepAuth } from "./keep-auth.ts";
import { keepDefinitions } from "./keep-definitions.ts";
import type { RestoreChoices } from "./options.ts";
import type { FetchedSnapshot } from "./restore-source.ts";
import { demandUnambiguous, servedIn } from "./served-history.ts";

/** Changes nothing on a host. @throws QuorateError E_RESTORE_SOURCE, and the errors of the source */
export async function prepareRestore(
  surveyed: Survey,
  world: World,
  choices: RestoreChoices,
): Promise<PreparedRestore> {
  const { spec, observation, formed } = surveyed;
  const latest = latestRestore(spec, observation);
  const earlier = latest?.record;
  const { formed: old, recovery } = factsOf(spec, observation, [], formed);
  const jumps = [
    ...bumps(surveyed, earlier),
    // Another operator may have recovered the cluster since the backup.
    ...(recovery === undefined ? [] : [{ revision: BigInt(recovery.bumpTo), at: observation.at }]),
  ];
  const isServed = choices.isRehearsal === true ? undefined : servedIn(surveyed, world, jumps);
  const onHosts = latest?.phases.includes("done") === true ? pointOf(latest.record) : undefined;
  const lastRestore = earlier === undefined || (formed?.restored?.at ?? 0) > earlier.at ? formed?.restored : onHosts;
  const stored = await choices.source.fetch(choices.folder, undefined, { isServed, lastRestore });
  if (choices.unattended === true) demandUnambiguous(stored);
  const hasNewRecords = await takeSharedRecords(stored, world);
  const content = await contentOf(stored);
  const { coordination, values, definitionsRead } = await keepDefinitions(surveyed, world, {
    ...(await oldDataOf(stored, choices)),
    revision: content.revision,
    manifest: stored.manifest,
    exact: choices.exact,
  });
  const keepsPresent = coordination.definitions?.some(({ gets }) => gets === "present") === true;
  const fetched = {
    ...stored,
    v2Keys: stored.v2Keys && v2KeysWith(v2KeysWithout(stored.v2Keys, coordination), values),
  };
  const { version: taken = surveyed.version } = fetched;
  const version =
    (platformKeeps(spec, "versions") ? surveyed.version : spec.etcd.version) ??
    (old === "no" || compareVersions(taken, surveyed.version) > 0 ? taken : surveyed.version);
  const recorded = [formed?.clusterId ?? fetched.clusterId ?? old, fetched.clusterId];
  // A host may have the record of another cluster with the same name.
  const lineage = earlier === undefined ? [] : [earlier.clusterId, earlier.replaces];
  const own = [...recorded, ...(lineage.some((id) => recorded.includes(id)) ? lineage : [])].filter(
    (id) => id !== undefined,
  );
  const storedUsers = await Promise.resolve(fetched.file).then(usersInFile).catch(asUnfit(fetched));
  const auth = await keepAuth({
    surveyed,
    world,
    fetched,
    revision: content.revision,
    stored: storedUsers,
    own,
    folder: choices.folder,
    wasEnabled: content.roots !== undefined,
    version,
    acceptNoAuth: choices.acceptNoAuth === true,
    authFromBackup: choices.authFromBackup === true,
    words: choices.source.words ?? [],
  }).catch(asUnfit(fetched));
  const at = Math.floor(world.clock.now());
  const live = servingIn(observation.etcd).map(({ status }) => ({ revision: status.revision, at: observation.at }));
  const known = [{ revision: content.revision, at: fetched.at }, ...fetched.others, ...live, ...jumps];
  const indexes = [
    content.consistentIndex,
    ...servingIn(observation.etcd).map(({ status }) => status.raftIndex),
    ...[earlier, recovery].map((repair) => BigInt(repair?.index ?? 0)),
  ];
  const { revision: bumpedTo, index } =
    choices.bumpRevision === undefined
      ? positionAfter(revisionAfter(known, at), { indexes, now: at })
      : positionAt(content.revision + choices.bumpRevision, indexes, auth.isEnabled);
  const token = `restore-${new Date(at).toISOString().replace(/[-:]|\.\d+/g, "")}-${randomBytes(2).toString("hex")}`;
  const v2 = prepareV2Keys(spec, fetched, version, choices);
  const { snapshot, newData, keys, measuredMs } = await fitSnapshot({
    spec,
    world,
    fetched,
    content: auth.data === undefined || !auth.isEnabled ? content : { ...content, roots: rootsIn(auth.data) },
    auth: auth.data && { ...auth.data, isEnabled: auth.isEnabled },
    hasOtherUsers:
      auth.isEnabled !== content.authEnabled || userDifferences(storedUsers, auth.data ?? storedUsers).length > 0,
    version,
    bumpedTo,
    index,
    leftOut: leftOutOf(coordination, "v3"),
    puts: putsOf(values, bumpedTo > content.revision ? bumpedTo : content.revision + 1n),
    folder: choices.folder,
    token,
    at,
    v2Keys: v2.keys,
    defersTrial: choices.defersTrial,
  });
  const record: RestoreRecord = {
    token,
    number: (earlier?.number ?? 0) + 1,
    clusterId: plannedClusterId({ ...spec, token }),
    replaces: old,
    asked: choices.source.asked,
    source: fetched.title,
    ...(fetched.name !== undefined && { backup: fetched.name }),
    version,
    at,
    keys,
    revision: String(content.revision),
    bumpedTo: String(bumpedTo),
    index: String(index),
    tried: true,
    ...(choices.fence === true && { fenced: true }),
    ...((coordination.leftOut.length > 0 || keepsPresent) && { leavesOutKeys: true }),
    ...(fetched.missing !== undefined && { missing: fetched.missing }),
    ...(auth.unset.length > 0 && { unsetPasswords: auth.unset }),
    ...(auth.source !== undefined && { users: auth.source }),
  };
  const copies = servingIn(observation.etcd).map(({ name, status }) => servedCopy(name, status));
  return {
    record,
    snapshot,
    newData,
    changedPeerUrls: await changedPeerUrls(spec, fetched),
    v2Outcome: v2.outcome,
    coordination,
    definitionsRead,
    sourceWords: fetched.words,
    ...(hasNewRecords && { hasNewRecords }),
    own,
    auth: auth.outcome,
    users: auth.users,
    servedAuthRevision: auth.servedRevision,
    measuredMs,
    restartMs: platformOfCluster(spec).hasControlPlane === true ? 0 : 1_000 * (supervisorOf(spec).restartSeconds ?? 0),
    fence: choices.fence === true,
    hasLater: fetched.hasLater,
    oldRevision: live[0]?.revision,
    reverting: judgeCopies(copies).reverting({ clusterId: fetched.clusterId, revision: content.revision }),
  };
}

/** The revisions at which earlier restores continued, by the hosts' records and the operator's. */
const bumps = ({ formed }: Survey, earlier: RestoreRecord | undefined): KnownRevision[] => [
  ...(earlier === undefined ? [] : [{ revision: BigInt(earlier.bumpedTo), at: earlier.at }]),
  ...(formed?.bumpedTo === undefined ? [] : [{ revision: BigInt(formed.bumpedTo), at: Date.parse(formed.at) }]),
];

/**
 * A restore writes the member list anew. A peer URL that quorate has misread would stay in it, so the plan shows it.
 * @returns undefined when the source has no member list that can be read, which must not prevent the restore
 */
async function changedPeerUrls(
  { members }: Spec,
  { readMembers }: Pick<FetchedSnapshot, "readMembers">,
): Promise<ChangedPeerUrl[] | undefined> {
  const listed = await readMembers?.().catch(ifQuorateError);
  if (listed === undefined) return undefined;
  return members.flatMap(({ name, peer }) => {
    const inBackup = listed.find((entry) => entry.name === name)?.peerUrls;
    return inBackup === undefined || inBackup.includes(peer.url) ? [] : { member: name, inBackup, restored: peer.url };
  });
}

interface PreparedV2Keys {
  /** For each member's new data; absent when no such keys are restored. */
  readonly keys?: FetchedSnapshot["v2Keys"];
  /** What becomes of the keys, in words; absent when neither the source nor the cluster has that API. */
  readonly outcome?: string;
}

/**
 * What a restore does about the keys of the v2 API. They become part of the new data, so no later step can lose them.
 * @throws QuorateError E_RESTORE_SOURCE when the keys would be lost, and the operator has not accepted that
 */
function prepareV2Keys(
  spec: Spec,
  { title, v2Keys }: FetchedSnapshot,
  version: string,
  { dropV2 }: RestoreChoices,
): PreparedV2Keys {
  const isServed = servesV2(spec, version);
  if (v2Keys === undefined) return isServed ? { outcome: "none in this source, so the v2 API starts empty" } : {};
  const amount = `${v2Keys.length} with their directories`;
  if (dropV2 === true) return { outcome: `${amount}, which are left out` };
  if (!isServed) {
    const why = canServeV2(version) ? "the cluster file does not enable it" : `etcd ${version} does not have it`;
    const settings = `${canServeV2(version) ? "" : "a `version` of 3.5 and "}\`enable-v2: true\` under \`settings\``;
    throw new QuorateError("E_RESTORE_SOURCE", `${title} has keys of the v2 API, and ${why}`, {
      next: `write ${settings} into the cluster file; or add --drop-v2 to restore without these keys`,
    });
  }
  return { keys: v2Keys, outcome: `${amount}, as the backup has them` };
}

/** The hosts that knew of a revocation may all be lost. @returns whether this machine's records have changed */
async function takeSharedRecords({ readShared }: FetchedSnapshot, { shared }: World): Promise<boolean> {
  if (shared === undefined || readShared === undefined) return false;
  let hasChanged = false;
  for (const line of await readShared()) hasChanged = (await shared.takeFromBackup(line)) || hasChanged;
  return hasChanged;
}
