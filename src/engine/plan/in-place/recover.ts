/** The rules of a recovery for members that their owner runs. */
import { everyone } from "../../../cluster-file/spec.ts";
import { forAllMembers, leadingTo, reachable, type RecoveryRule } from "../recovery.ts";
import type { Rule } from "../request.ts";
import { join } from "../rules/add-members.ts";
import { desiredOf } from "../desired.ts";
import { checkAlone, exchangeSurvivor, stageSurvivor, startAlone, stopAll } from "../rules/recover-alone.ts";
import {
  compareJoined,
  setOthersAside,
  startStopped,
  stopOldMembers,
  stopOnMisplacedData,
  withdraw,
} from "../rules/recover-others.ts";
import { startRest } from "../rules/start.ts";
import { awaitApiServers, startBesideVoters, stopControlPlanes } from "../kubeadm/control-plane.ts";
import { createDataFolders, markServing, stopOnForeignData, withDefinitions } from "./members.ts";
import { ownDeniedData } from "./own-data.ts";

const stopEveryControlPlane: RecoveryRule = ({ spec, diagnosis }, now) =>
  diagnosis?.choice && stopControlPlanes(reachable(everyone(spec), now), now);

const rejoin = [createDataFolders, withDefinitions(startRest), withDefinitions(join)].map(forAllMembers);

/** Old members are stopped because clients must not use them. */
const awaitUnlessOld: Rule = (request, now) =>
  request.diagnosis?.case === "old-members" ? undefined : awaitApiServers(request, now);

/** The first node's new cluster has the ID of the real one, whose members must not meet it. */
const stopFounders: Rule = (request, now) =>
  request.diagnosis?.case === "stopped" ? stopOnForeignData(request, now) : undefined;

export const recoveryRules: readonly Rule[] = [
  ownDeniedData,
  stopOldMembers,
  stopOnMisplacedData,
  stopFounders,
  startStopped,
  withdraw,
  ...leadingTo("begun", "begin: from here on, the recovery has to be finished", stageSurvivor),
  ...leadingTo("alone", "record the cluster of one", stopEveryControlPlane, stopAll, exchangeSurvivor),
  ...leadingTo("checked", "record the check", exchangeSurvivor, startAlone(desiredOf), checkAlone),
  ...leadingTo(
    "compared",
    "record the comparison",
    markServing,
    startBesideVoters,
    setOthersAside,
    ...rejoin,
    compareJoined,
  ),
  ...leadingTo("done", "end the recovery"),
  awaitUnlessOld,
];
