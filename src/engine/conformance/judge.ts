/**
 * Compares an observation with the desired state, and returns every difference. The result decides whether there is
 * "nothing to do", and how a run ends. No code is shared with the planning rules, so that each finds faults of the
 * other.
 */
import { again, byHand, quorate } from "../../base/errors/advice.ts";
import { hasClusterFile, specBehind, type Connection } from "../../cluster-file/connection.ts";
import { adviceFor, platformOfCluster } from "../../platforms/of-cluster.ts";
import type { Plans } from "../../platforms/platform.ts";
import { needsHosts } from "../../cluster-file/needs-hosts.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { remainderDeviations, processDeviations, formerDeviations } from "./absent.ts";
import { configurationDeviations } from "./configuration.ts";
import { distinct, isByDropIn, type Deviation } from "./deviation.ts";
import type { Goal } from "../plan/plan.ts";
import type { Evidence, Expectation } from "./expectation.ts";
import { markerDeviations } from "./marked.ts";
import { membershipDeviations } from "./membership.ts";
import { apiServerDeviations, awaitsJoin, givenBackDeviations, podDeviations } from "./nodes.ts";
import { serviceDeviations } from "./members-serve.ts";
import { removalDeviations } from "./removed.ts";
import {
  compactionDeviations,
  dataDeviations,
  fragmentDeviations,
  keyDeviations,
  renewalDeviations,
  alarmDeviations,
  unreadableDeviations,
  unseenFileDeviations,
} from "./upkeep.ts";
import { restoreDeviations, undoDeviations } from "./restored.ts";
import { recoveryDeviations } from "./recovered.ts";
import { userDeviations } from "./users.ts";
import { repairDeviations } from "./answers.ts";
import { memberStopDeviations } from "./member-stopped.ts";

type Check<C extends Connection = Spec> = (expected: Expectation<C>, evidence: Evidence) => Deviation[];

const service: Check<Connection> = ({ spec }, { observation }) => serviceDeviations(spec, observation);
const membership: Check = ({ spec, held }, { observation }) => membershipDeviations(spec, observation, held);
const answers: Check = (_expected, evidence) => repairDeviations(evidence);
const alarms: Check<Connection> = (_expected, { observation }) => alarmDeviations(observation);

/** Users and roles are those of the backup, and the usual advice, to repeat the command, would restore again. */
const asFileSays: Check = (expected, evidence) => {
  const verb = hasClusterFile(expected.spec) ? "plan" : "doctor";
  const remedies = [byHand`the data is restored; ${quorate(verb)} shows what is left to do`];
  // The plan has warned of drop-ins, and they do not make the restore any less complete.
  return deviationsFrom({ ...expected, goal: "running" }, evidence)
    .filter((deviation) => !isByDropIn(deviation))
    .map((deviation) => (deviation.next === undefined ? { ...deviation, remedies } : deviation));
};

/** A repair applies no edit of the cluster file, so running it again would leave the member list as it is. */
const membershipAfterRepair: Check = (expected, evidence) => {
  const remedies = [byHand`run ${quorate("up")}, which gives the cluster the members of its file`];
  const isForUp = ({ unknown }: Deviation): boolean => unknown !== true && hasClusterFile(expected.spec);
  return membership(expected, evidence).map((one) => (isForUp(one) ? { ...one, remedies } : one));
};

const files: Check<Connection> = (expected, { observation }) => [
  ...fragmentDeviations(expected, observation),
  ...unseenFileDeviations(observation),
];

/** What goes through Raft reaches a member that is down when it returns, so the others need not wait for it. */
const serviceOfLive: Check<Connection> = ({ spec }, { observation }) => {
  const live = spec.members.filter(({ name }) => observation.etcd[name]?.state !== "silent");
  return serviceDeviations(live.length === 0 ? spec : { ...spec, members: live }, observation);
};

/** A drill may give up a member for a spare. */
const serviceOfKept: Check = ({ spec, givenUp = [] }, { observation }) =>
  serviceDeviations({ ...spec, members: spec.members.filter(({ name }) => !givenUp.includes(name)) }, observation);

/** The goals whose checks need no hosts. */
const upkeepJudges = {
  compacted: [serviceOfLive, alarms, compactionDeviations],
  defragmented: [service, alarms, files],
  "keys-written": [serviceOfLive, alarms, (_expected, evidence) => keyDeviations(evidence)],
  removed: [removalDeviations],
  writable: [service, alarms],
} satisfies Partial<Record<Goal, readonly Check<Connection>[]>>;

/** The checks of each goal of `plan/goals`, separate from its rules. */
export const judges: Readonly<Record<Goal, readonly Check[]>> = {
  running: [
    service,
    membership,
    alarms,
    ({ spec, version }, { observation }) => configurationDeviations(spec, version, observation),
    ({ spec }, { observation }) => userDeviations(spec, observation),
    (expected, { observation }) => formerDeviations(expected.spec, observation, expected),
  ],
  stopped: [processDeviations],
  "member-stopped": [memberStopDeviations],
  absent: [processDeviations, remainderDeviations],
  renewed: [service, (expected, { observation }) => renewalDeviations(expected, observation)],
  drilled: [serviceOfKept, alarms],
  restored: [asFileSays, restoreDeviations],
  "restore-undone": [undoDeviations],
  restarted: [service],
  "users-added": [({ spec }, { observation }) => userDeviations(spec, observation)],
  ...upkeepJudges,
  recovered: [recoveryDeviations, answers],
  rebuilt: [service, membershipAfterRepair, alarms, answers, (_expected, evidence) => dataDeviations(evidence)],
};

/** A node that was reset, or whose member was removed on request, waits for `kubeadm join`. The plan reports that. */
const ofStaying =
  (check: Check): Check =>
  (expected, evidence) => {
    const members = expected.spec.members.filter(
      (member) => expected.givenUp?.includes(member.name) !== true && !awaitsJoin(member, evidence.observation),
    );
    return check({ ...expected, spec: { ...expected.spec, members } }, evidence);
  };

const podJudges: Readonly<Partial<Record<Goal, readonly Check[]>>> = {
  running: [service, membership, alarms, podDeviations, apiServerDeviations].map(ofStaying),
  absent: [givenBackDeviations],
  rebuilt: [...judges.rebuilt, apiServerDeviations].map(ofStaying),
  recovered: [...judges.recovered, apiServerDeviations].map(ofStaying),
};

/** The checks that differ from the usual ones. */
const variants: Readonly<Record<Plans, typeof podJudges>> = {
  installed: {},
  "static-pods": podJudges,
  containers: podJudges,
  units: podJudges,
};

const judgesOf = ({ spec, goal }: Expectation): readonly Check[] =>
  variants[platformOfCluster(spec).plans ?? "installed"][goal] ?? judges[goal];

/** @returns every difference, and everything that could not be observed; empty in the desired state */
export function deviationsFrom(expected: Expectation<Connection>, evidence: Evidence): Deviation[] {
  const inWords = (one: Deviation): Deviation =>
    one.remedies === undefined ? one : { ...one, ...adviceFor(expected.spec, ...one.remedies) };
  const unreadable = unreadableDeviations(evidence);
  if (unreadable.length > 0) return unreadable.map(inWords);
  if (isOfFile(expected)) {
    const withHosts = expected.marked === undefined ? judgesOf(expected) : [markerDeviations];
    return distinct(withHosts.flatMap((check) => check(expected, evidence))).map(inWords);
  }
  const withoutHosts: Partial<Record<Goal, readonly Check<Connection>[]>> = upkeepJudges;
  const checks = withoutHosts[expected.goal];
  if (checks === undefined) throw needsHosts(expected.spec.file);
  const inGeneral = [byHand`see ${quorate("status")}`, again];
  return checks
    .flatMap((check) => check(expected, evidence))
    .map((one) => inWords(one.next === undefined ? { ...one, remedies: one.remedies ?? inGeneral } : one));
}

const isOfFile = (expected: Expectation<Connection>): expected is Expectation =>
  specBehind(expected.spec) !== undefined;
