/** Adds to a survey what a restore needs: continues the one that the hosts record, or prepares a new one. */
import { byHand, quorate, repeating } from "../../base/errors/advice.ts";
import { everyone, type MemberSpec } from "../../cluster-file/spec.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { factsOf } from "../../engine/observe/facts-of.ts";
import { reachableHost, servingIn } from "../../engine/observe/observation.ts";
import { observe } from "../../engine/observe/observe.ts";
import { restoreFolders } from "../../engine/observe/restore-folders.ts";
import { pointOf, latestRestore, restoreOn, type RestoreRecord } from "../../engine/observe/restore-record.ts";
import type { PreparedRestore } from "../../engine/plan/restoration.ts";
import type { World } from "../../world/world.ts";
import { prepareRestore } from "./prepare-restore.ts";
import type { RestoreChoices } from "./options.ts";
import type { Survey } from "../run/survey/survey.ts";
import { freshest } from "../../engine/observe/member-list.ts";

export interface RestoreSurveyor {
  /** For `settledPlan`. The restore is chosen at the first call, so planning again never begins a second one. */
  readonly closer: (surveyed: Survey) => Promise<Survey>;
  /** Record that the operator knows the result: from then on, the same command is a new restore. */
  conclude(): Promise<void>;
}

/** @param chosen called once, with the restore that is to be planned */
export function restoreSurveyor(
  world: World,
  choices: RestoreChoices,
  chosen: (prepared: PreparedRestore) => void = () => undefined,
  surveyAgain?: () => Promise<Survey>,
): RestoreSurveyor {
  let prepared: PreparedRestore | undefined;
  return {
    async closer(surveyed) {
      if (prepared === undefined) {
        const record = toContinue(surveyed, choices);
        if (record instanceof QuorateError) throw record;
        const fence = choices.fence ?? (record !== undefined && wasFenced(record));
        if (fence && (record === undefined || !isCheckedOnAHost(surveyed, record))) await checkFences(surveyed, world);
        prepared =
          record === undefined
            ? await prepareRestore(surveyed, world, choices)
            : { record, own: [], fence, isInPlace: isCheckedOnAHost(surveyed, record) };
        chosen(prepared);
        if (prepared.hasNewRecords === true)
          return withRestoration((await surveyAgain?.()) ?? surveyed, world, prepared, choices);
      }
      return withRestoration(surveyed, world, prepared, choices);
    },
    async conclude() {
      if (prepared === undefined) return;
      const { clusterId, version, bumpedTo, at } = prepared.record;
      const formed = await world.ledger.formed();
      // The record of a restore that was concluded before may have later facts.
      if (choices.continue === true && formed?.clusterId === clusterId && formed.unreported !== true) return;
      const restored = pointOf(prepared.record);
      const time = new Date(at).toISOString();
      await world.ledger.recordFormed({ clusterId, version, bumpedTo, at: time, ...(restored && { restored }) });
    },
  };
}

/** Whether the restore that these choices continue needs a world with `behindFence`, although they do not ask for it. */
export function continuesBehindFence(surveyed: Survey, choices: RestoreChoices): boolean {
  const record = choices.fence === undefined ? toContinue(surveyed, choices) : undefined;
  return record !== undefined && !(record instanceof QuorateError) && wasFenced(record);
}

/** Data that was not tried beforehand is checked behind the fence. */
const wasFenced = ({ tried, fenced }: RestoreRecord): boolean => fenced === true || tried !== true;

/** @throws QuorateError E_FENCE */
async function checkFences({ spec, observation }: Survey, world: World): Promise<void> {
  const reached = spec.members.filter(({ name }) => reachableHost(observation, name));
  await Promise.all(reached.map(async ({ name }) => world.checkFence?.(name)));
}

const isCheckedOnAHost = ({ spec, observation }: Survey, { token }: RestoreRecord): boolean =>
  spec.members
    .map((member) => restoreOn(observation, member))
    .some((found) => found?.token === token && (found.phase === "checked" || found.phase === "done"));

/** Milliseconds for which a run that was killed after its last step is taken for the one that the operator means. */
const unreportedMs = 3_600_000;

const nothingToContinue = (why: string): QuorateError =>
  new QuorateError("E_USAGE", `there is no restore to continue: ${why}`, {
    remedies: [byHand`${quorate("doctor")} shows whether anything is left to do`],
  });

/** A restore gives the listed clients the URLs of the file, so the members must have these. */
function hasMembersOfFile({ members }: Survey["spec"], observation: Survey["observation"]): boolean {
  const listed = freshest(observation)?.members ?? [];
  // A member that has not started yet has told no URL.
  const has = ({ client, peer }: MemberSpec): boolean =>
    listed.some(
      ({ peerUrls, clientUrls }) =>
        peerUrls.includes(peer.url) && (clientUrls.length === 0 || clientUrls.includes(client.url)),
    );
  return listed.length === members.length && members.every(has);
}

/** @returns an error when the operator asks for something else than the unfinished restore, or for one that is not there */
function toContinue(
  { spec, observation, formed }: Survey,
  { anew, continue: onlyContinues, exact, isRehearsal, source: { asked } }: RestoreChoices,
): RestoreRecord | QuorateError | undefined {
  if (anew === true || isRehearsal === true) return undefined;
  const { record, phases = [] } = latestRestore(spec, observation) ?? {};
  if (record === undefined)
    return onlyContinues === true ? nothingToContinue("no host that answers records a restore") : undefined;
  const isSame = (asked === "" || asked === record.asked) && !(exact === true && record.leavesOutKeys === true);
  if (phases.every((phase) => phase === "done")) {
    const serves = servingIn(observation.etcd).some(({ status }) => status.clusterId === record.clusterId);
    if (onlyContinues === true) {
      // The plan would take the members back to the version of the restore.
      const isAsRestored =
        serves && servingIn(observation.etcd).every(({ status }) => status.version === record.version);
      if (isAsRestored && spec.clients !== undefined && !hasMembersOfFile(spec, observation))
        return new QuorateError(
          "E_USAGE",
          "the restore has ended, and the cluster file names other members or URLs now",
          {
            remedies: [byHand`run ${quorate("up")}`],
          },
        );
      const end = record.undone === true ? "was undone" : "has ended";
      return isAsRestored ? record : nothingToContinue(`the restore of ${record.source} ${end}`);
    }
    const isOwn = formed?.unreported === true && formed.clusterId === record.clusterId;
    const isMeant = isSame && observation.at - record.at < unreportedMs;
    return isOwn && serves && isMeant ? record : undefined;
  }
  if (record.undone === true)
    return new QuorateError("E_UNFINISHED", `the restore of ${record.source} is partly undone`, {
      remedies: [byHand`${quorate("restore", "--undo")} continues that`],
    });
  if (isSame) return record;
  return new QuorateError("E_UNFINISHED", `the restore of ${record.source} is unfinished`, {
    remedies: [
      repeating`to continue the unfinished restore, run ${quorate("restore")}; to abandon it and begin the restore that you asked for, add --anew`,
    ],
  });
}

async function withRestoration(
  surveyed: Survey,
  world: World,
  prepared: PreparedRestore,
  { skipHostChecks }: RestoreChoices,
): Promise<Survey> {
  const { record, snapshot, newData, own, fence = false } = prepared;
  const { version, token } = record;
  const { members } = factsOf(surveyed.spec, surveyed.observation, [], surveyed.formed);
  const present = surveyed.spec.former.filter(({ name }) => members[name] !== undefined && !members[name].occupied);
  // Lost hosts are left out, or every later observation would wait for them.
  const lost = present.filter(({ name }) => members[name]?.reachable !== "yes" && members[name]?.serving !== "yes");
  const spec = { ...surveyed.spec, former: present.filter((member) => !lost.includes(member)) };
  const observation = surveyed.versions.includes(version)
    ? surveyed.observation
    : { ...(await observe(spec, world, [version])), clients: surveyed.observation.clients };
  const folders = Object.fromEntries(
    everyone(spec).map((member) => [
      member.name,
      restoreFolders(member, reachableHost(observation, member.name), token),
    ]),
  );
  const isChecked = isCheckedOnAHost({ ...surveyed, observation }, record);
  return {
    ...{ ...surveyed, spec, observation, version, versions: [version], hops: [version], from: version },
    ...{ blocked: undefined, pathWarnings: [], later: undefined },
    ...(version !== surveyed.version && { versionSource: "that of the backup", warnings: [] }),
    newData,
    restoration: {
      record,
      snapshot,
      isSound: newData?.isSound,
      own,
      fence,
      skipHostChecks,
      isChecked,
      folders,
      lost: lost.map(({ name }) => name),
    },
  };
}
