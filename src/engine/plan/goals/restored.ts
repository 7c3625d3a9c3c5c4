import { settingsHazards } from "../etcd-settings.ts";
import { uncomparedPasswordHazards } from "../hazards/auth.ts";
import { machineHazards } from "../hazards/machine.ts";
import { networkHazards } from "../hazards/network.ts";
import { closedHazards, keyOwnerHazards, unitHazards } from "../hazards/places.ts";
import { oldClusterHazards, otherDataHazards } from "../hazards/restore-old.ts";
import { continuationHazards, everyHostHazards, missingWritesHazards } from "../hazards/restore.ts";
import { sharedFileHazards } from "../hazards/shared-files.ts";
import { unroutedHazards } from "../hazards/unseen.ts";
import { restorationOf, unlessChecked } from "../restoration.ts";
import {
  beginRestore,
  correctCertificates,
  disableLeftAlone,
  exchangeEverywhere,
  installCertificates,
  retireOld,
  stopOld,
} from "../rules/restore-exchange.ts";
import { checkFenced, checkOpen, endRestore, noteChecked, openToClients, startFenced } from "../rules/restore-open.ts";
import { installTools, stageEverywhere } from "../rules/restore-stage.ts";
import { tryHosts } from "../rules/restore-trial.ts";
import { listNext } from "../rules/revoke.ts";
import type { GoalKind } from "./goal.ts";
import { isPaused } from "../../observe/clients/client-facts.ts";
import { resumeApiServers, updateClients, updateConfigMap } from "../clients/client-stages.ts";
import { optionally, pauseForRestore } from "../clients/with-clients.ts";
import { forgetEndedStops } from "../rules/stop-records.ts";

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
