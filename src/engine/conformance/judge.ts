/**
 * Compares an observation with the desired state, and returns every difference. The result decides whether there is
 * "nothing to do", and how a run ends. No code is shared with the planning rules, so that each finds faults of the
 * other.
 */
import { remainderDeviations, processDeviations, formerDeviations } from "./absent.js";
import { configurationDeviations } from "./configuration.js";
import type { Deviation } from "./deviation.js";
import type { Goal } from "../plan/plan.js";
import type { Evidence, Expectation } from "./expectation.js";
import { markerDeviations } from "./marked.js";
import { membershipDeviations } from "./membership.js";
import { serviceDeviations } from "./members-serve.js";
import {
  compactionDeviations,
  dataDeviations,
  fragmentDeviations,
  keyDeviations,
  renewalDeviations,
  alarmDeviations,
} from "./upkeep.js";
import { restoreDeviations, undoDeviations } from "./restored.js";
import { recoveryDeviations } from "./recovered.js";
import { userDeviations } from "./users.js";

type Check = (expected: Expectation, evidence: Evidence) => Deviation[];

const service: Check = ({ spec }, { observation }) => serviceDeviations(spec, observation);
const membership: Check = ({ spec }, { observation }) => membershipDeviations(spec, observation);
const alarms: Check = (_expected, { observation }) => alarmDeviations(observation);

/** Users and roles are those of the backup, and the usual advice, to repeat the command, would restore again. */
const asFileSays: Check = (expected, evidence) =>
  deviationsFrom({ ...expected, goal: "running" }, evidence).map((deviation) => ({
    next: "the data is restored; `quorate plan` shows what is left to do",
    ...deviation,
  }));

/** The checks of each goal of `plan/goals`, separate from its rules. */
export const judges: Readonly<Record<Goal, readonly Check[]>> = {
  running: [
    service,
    membership,
    alarms,
    ({ spec, version }, { observation }) => configurationDeviations(spec, version, observation),
    ({ spec }, { observation }) => userDeviations(spec, observation),
    ({ spec }, { observation }) => formerDeviations(spec, observation),
  ],
  stopped: [processDeviations],
  absent: [processDeviations, remainderDeviations],
  renewed: [service, (expected, { observation }) => renewalDeviations(expected, observation)],
  drilled: [service, alarms],
  restored: [asFileSays, restoreDeviations],
  "restore-undone": [undoDeviations],
  restarted: [service],
  compacted: [service, alarms, compactionDeviations],
  defragmented: [service, alarms, (_expected, { observation }) => fragmentDeviations(observation)],
  "keys-written": [service, alarms, (_expected, evidence) => keyDeviations(evidence)],
  recovered: [recoveryDeviations],
  writable: [service, alarms],
  rebuilt: [service, membership, alarms, (_expected, evidence) => dataDeviations(evidence)],
};

/** @returns every difference, and everything that could not be observed; empty in the desired state */
export const deviationsFrom = (expected: Expectation, evidence: Evidence): Deviation[] =>
  (expected.marked === undefined ? judges[expected.goal] : [markerDeviations]).flatMap((check) =>
    check(expected, evidence),
  );
