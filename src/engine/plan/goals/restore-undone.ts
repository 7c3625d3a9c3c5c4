import { factsAbout } from "../../observe/facts.ts";
import { servingIn } from "../../observe/observation.ts";
import { latestRestore } from "../../observe/restore-record.ts";
import type { HazardCheck } from "../hazards.ts";
import { reachHazards } from "../hazards/reach.ts";
import { refuse, type Problem } from "../plan.ts";
import { restorationOf } from "../restoration.ts";
import { noteUndoing, returnEverywhere, stopRestored } from "../rules/restore-undo.ts";
import type { GoalKind } from "./goal.ts";
import { resumeApiServers } from "../clients/client-stages.ts";
import { optionally, pauseForUndo } from "../clients/with-clients.ts";

/** A restored member that quorate cannot stop would serve clients beside the old cluster. */
const everyHost: HazardCheck = (context) =>
  reachHazards(context).map((problem) => ({ ...problem, severity: "refuse" }));

const sameRestore: HazardCheck = ({ spec, request, observation }) =>
  latestRestore(spec, observation)?.record.token === restorationOf(request).record.token
    ? []
    : [refuse("E_CHANGED", undefined, "another run has begun a restore meanwhile")];

/** Once the new members could start, clients may have used them. */
const laterWrites: HazardCheck = ({ spec, request, observation, facts }): Problem[] => {
  const { record } = restorationOf(request);
  const couldServe = spec.members.some((member) => {
    const phase = factsAbout(facts, member).restore?.phase;
    return phase === "checked" || (phase === "replaced" && record.fenced !== true);
  });
  if (!couldServe) return [];
  const { revision } =
    servingIn(observation.etcd).find(({ status }) => status.clusterId === record.clusterId)?.status ?? {};
  const found = revision === undefined ? "" : `, which began at revision ${record.bumpedTo} and is at ${revision}`;
  const message = `writes to the restored cluster${found}, will be only in the directories *-undone; the revision goes back`;
  const next = "afterwards, restart the clients that have used the restored cluster";
  return [{ ...refuse("E_RESTORE_USED", undefined, message, next), severity: "warn" }];
};

/** The members have the data and the units of before an unfinished restore. */
export const restoreUndone: GoalKind<"restore-undone"> = {
  goal: "restore-undone",
  rules: [pauseForUndo, noteUndoing, stopRestored, returnEverywhere],
  clients: { rules: [optionally(resumeApiServers)] },
  hazards: [everyHost, sameRestore, laterWrites],
  nothingToDo: (cluster, but) => `Nothing to do: the restore of ${cluster} is undone${but}.`,
  fences: true,
};
