import { settingsHazards } from "../etcd-settings.js";
import { uncomparedPasswordHazards } from "../hazards/auth.js";
import { machineHazards } from "../hazards/machine.js";
import { networkHazards } from "../hazards/network.js";
import { closedHazards, keyOwnerHazards, unitHazards } from "../hazards/places.js";
import { oldClusterHazards, otherDataHazards } from "../hazards/restore-old.js";
import { continuationHazards, everyHostHazards, missingWritesHazards } from "../hazards/restore.js";
import { sharedFileHazards } from "../hazards/shared-files.js";
import { unroutedHazards } from "../hazards/unseen.js";
import { restorationOf, unlessChecked } from "../restoration.js";
import {
  beginRestore,
  correctCertificates,
  disableLeftAlone,
  exchangeEverywhere,
  installCertificates,
  retireOld,
  stopOld,
} from "../rules/restore-exchange.js";
import { checkFenced, checkOpen, endRestore, noteChecked, openToClients, startFenced } from "../rules/restore-open.js";
import { installTools, stageEverywhere } from "../rules/restore-stage.js";
import { tryHosts } from "../rules/restore-trial.js";
import { listNext } from "../rules/revoke.js";
import type { GoalKind } from "./goal.js";
import { isPaused } from "../../observe/clients/client-facts.js";
import { resumeApiServers, updateClients, updateConfigMap } from "../clients/client-stages.js";
import { optionally, pauseForRestore } from "../clients/with-clients.js";
import { forgetEndedStops } from "../rules/stop-records.js";

const untilChecked = [
  pauseForRestore,
  installTools,
  tryHosts,
  stageEverywhere,
  beginRestore,
  stopOld,
  retireOld,
  installCertificates,
  listNext,
  exchangeEverywhere,
  startFenced,
  checkFenced,
].map(unlessChecked);

const clientsComeBack = [
  updateClients("restored", isPaused),
  resumeApiServers,
  updateClients("restored"),
  updateConfigMap("restored"),
].map(optionally);

/** The members of the file are a new cluster with the data of a snapshot. */
export const restored: GoalKind<"restored"> = {
  goal: "restored",
  // The restore is recorded as done last, so that its next run finishes what an interruption has left.
  rules: [
    ...untilChecked,
    noteChecked,
    correctCertificates,
    openToClients,
    checkOpen,
    disableLeftAlone,
    ...clientsComeBack,
    forgetEndedStops,
    endRestore,
  ],
  clients: {},
  hazards: [
    unitHazards,
    everyHostHazards,
    unroutedHazards,
    continuationHazards,
    otherDataHazards,
    oldClusterHazards,
    machineHazards,
    networkHazards,
    closedHazards,
    keyOwnerHazards,
    sharedFileHazards,
    settingsHazards,
    uncomparedPasswordHazards,
    missingWritesHazards,
  ],
  nothingToDo: (cluster, but) => `Nothing to do: the restore of ${cluster} is finished${but}.`,
  // The check of the new data needs every member.
  needsHost: (request) => !restorationOf(request).isChecked,
  fulfilsFile: true,
  fences: true,
};
