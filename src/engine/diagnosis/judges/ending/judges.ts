import type { Judge } from "../../finding.js";
import { tooManyFiles } from "../peers/warned.js";
import { addressNotLocal } from "./address-not-local.js";
import { aheadOfPeers } from "./ahead-of-peers.js";
import { allDataLost } from "./all-data-lost.js";
import { binaryTooOld } from "./binary-too-old.js";
import { clusterIdMismatch } from "./cluster-id-mismatch.js";
import { conflictingVariable } from "./conflicting-variable.js";
import { damagedDatabase } from "./damaged-database.js";
import { damagedLog } from "./damaged-log.js";
import { dataInconsistent, inconsistentAtStart } from "./data-inconsistent.js";
import { dataMissing, dataMissingJudge } from "./data-missing.js";
import { databaseLocked } from "./database-locked.js";
import { judgeOf, type Ending } from "./ending.js";
import {
  dataDeleted,
  dataDirectoryUnfit,
  diskFailing,
  fileMissing,
  fileSystemUnfit,
  unusableCertificate,
} from "./host-files.js";
import { hostsReplaced } from "./hosts-replaced.js";
import { invalidFlag } from "./invalid-flag.js";
import {
  bitnamiNotListed,
  bitnamiUnanswered,
  discoveryFailed,
  joinFailed,
  joinFailedJudge,
  k3sRefuses,
  leaseLost,
  nameUnresolved,
} from "./joining.js";
import { logContradicted } from "./log-contradicted.js";
import { lostEntries } from "./lost-entries.js";
import { memberCountUnequal } from "./member-count-unequal.js";
import { memberRemoved } from "./member-removed.js";
import { oldDatabase } from "./old-database.js";
import { killedForMemory, outOfMemory } from "./out-of-memory.js";
import { peerUrlMismatch } from "./peer-url-mismatch.js";
import { permissionDenied } from "./permission-denied.js";
import { portTaken, portTakenJudge } from "./port-taken.js";
import { handlerPanic, processExited, startTimeout } from "./process-exited.js";
import {
  knownBug,
  learnerRefused,
  notExecuted,
  storageVersionUnknown,
  tooManyLearners,
  wrongArchitecture,
} from "./program.js";
import { selinuxDenied } from "./selinux-denied.js";
import { spaceAlarm } from "./space-alarm.js";
import { startedEmpty } from "./started-empty.js";
import { stoppedBySignal } from "./stopped-by-signal.js";
import { unitBroken } from "./unit-broken.js";
import { v2Content } from "./v2-content.js";
import { variableUnset } from "./variable-unset.js";
import { waitsForQuorum } from "./waits-for-quorum.js";
import { walIsMountPoint } from "./wal-is-mount-point.js";
import { memberUnknown } from "./member-unknown.js";

/** Those that need no judge of their own. */
const plainEndings: readonly Ending[] = [
  permissionDenied,
  fileMissing,
  unusableCertificate,
  notExecuted,
  wrongArchitecture,
  conflictingVariable,
  invalidFlag,
  portTaken,
  addressNotLocal,
  binaryTooOld,
  memberUnknown,
  memberRemoved,
  memberCountUnequal,
  peerUrlMismatch,
  nameUnresolved,
  joinFailed,
  discoveryFailed,
  k3sRefuses,
  bitnamiNotListed,
  bitnamiUnanswered,
  dataMissing,
  dataDeleted,
  dataDirectoryUnfit,
  walIsMountPoint,
  diskFailing,
  fileSystemUnfit,
  lostEntries,
  logContradicted,
  damagedLog,
  damagedDatabase,
  oldDatabase,
  v2Content,
  knownBug,
  tooManyLearners,
  leaseLost,
];

/** One for each kind of line after which etcd ends. */
export const everyEnding: readonly Ending[] = [...plainEndings, inconsistentAtStart, killedForMemory];

export const endingJudges: readonly Judge[] = [
  hostsReplaced,
  allDataLost,
  ...plainEndings.map(
    (ending) =>
      [dataMissingJudge, joinFailedJudge, portTakenJudge].find(({ id }) => id === ending.id) ?? judgeOf(ending),
  ),
  selinuxDenied,
  unitBroken,
  variableUnset,
  dataInconsistent,
  aheadOfPeers,
  clusterIdMismatch,
  outOfMemory,
  databaseLocked,
  tooManyFiles,
  startedEmpty,
  spaceAlarm,
  waitsForQuorum,
  stoppedBySignal,
  startTimeout,
  processExited,
  handlerPanic,
  learnerRefused,
  storageVersionUnknown,
];
