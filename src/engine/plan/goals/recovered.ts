import { diagnosisHazards } from "../hazards/recovery.ts";
import { sharedFileHazards } from "../hazards/shared-files.ts";
import { forAllMembers, leadingTo } from "../recovery.ts";
import { forUncheckedStart } from "../restoration.ts";
import { join } from "../rules/add-members.ts";
import { mark } from "../rules/mark.ts";
import {
  checkAlone,
  exchangeSurvivor,
  prepareAll,
  prepareFiles,
  prepareSurvivor,
  stageSurvivor,
  startAlone,
  stopAll,
} from "../rules/recover-alone.ts";
import {
  compareJoined,
  enableAgain,
  setOthersAside,
  startStopped,
  stopOldMembers,
  stopOnMisplacedData,
  unfence,
  withdraw,
} from "../rules/recover-others.ts";
import { retire } from "../rules/remove-members.ts";
import { listNext } from "../rules/revoke.ts";
import { startRest } from "../rules/start.ts";
import type { GoalKind } from "./goal.ts";
import { forgetEndedStops } from "../rules/stop-records.ts";

const rejoin = [startRest, join, mark].map(forAllMembers);

/** etcd would hash the whole database before it serves, and has no peer with which to compare that. */
const startUnchecked = startAlone(forUncheckedStart);

/** The cluster has a quorum again, with the data of one survivor. The request's diagnosis says which. */
export const recovered: GoalKind<"recovered"> = {
  goal: "recovered",
  rules: [
    stopOldMembers,
    stopOnMisplacedData,
    startStopped,
    enableAgain,
    withdraw,
    ...leadingTo("begun", "begin: from here on, the recovery has to be finished", prepareFiles, stageSurvivor),
    ...leadingTo("alone", "record the cluster of one", stopAll, exchangeSurvivor),
    ...leadingTo("checked", "record the check", exchangeSurvivor, prepareSurvivor, startUnchecked, checkAlone),
    ...leadingTo(
      "compared",
      "record the comparison",
      setOthersAside,
      retire,
      prepareAll,
      listNext,
      ...rejoin,
      compareJoined,
    ),
    ...leadingTo("done", "end the recovery", unfence),
    forgetEndedStops,
  ],
  hazards: [diagnosisHazards, sharedFileHazards],
  nothingToDo: (cluster, but) => `Nothing to do: ${cluster} needs no recovery${but}.`,
  needsHost: ({ diagnosis }, member) => member === diagnosis?.record?.survivor,
  fulfilsFile: true,
  fences: true,
};
