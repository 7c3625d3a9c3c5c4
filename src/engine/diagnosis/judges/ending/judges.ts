import type { Judge } from "../../finding.ts";
import { tooManyFiles } from "../peers/warned.ts";
import { addressNotLocal } from "./address-not-local.ts";
import { aheadOfPeers } from "./ahead-of-peers.ts";
import { allDataLost } from "./all-data-lost.ts";
import { binaryTooOld } from "./binary-too-old.ts";
import { clusterIdMismatch } from "./cluster-id-mismatch.ts";
import { conflictingVariable } from "./conflicting-variable.ts";
import { damagedDatabase } from "./damaged-database.ts";
import { damagedLog } from "./damaged-log.ts";
import { dataInconsistent, inconsistentAtStart } from "./data-inconsistent.ts";
import { dataMissing, dataMissingJudge } from "./data-missing.ts";
import { databaseLocked } from "./database-locked.ts";
import { judgeOf, type Ending } from "./ending.ts";
import {
  dataDeleted,
  dataDirectoryUnfit,
  diskFailing,
  fileMissing,
  fileSystemUnfit,
  unusableCertificate,
} from "./host-files.ts";
import { hostsReplaced } from "./hosts-replaced.ts";
import { invalidFlag } from "./invalid-flag.ts";
import {
  bitnamiNotListed,
  bitnamiUnanswered,
  discoveryFailed,
  joinFailed,
  joinFailedJudge,
  k3sRefuses,
  leaseLost,
  nameUnresolved,
} from "./joining.ts";
import { logContradicted } from "./log-contradicted.ts";
import { lostEntries } from "./lost-entries.ts";
import { memberCountUnequal } from "./member-count-unequal.ts";
import { memberRemoved } from "./member-removed.ts";
import { oldDatabase } from "./old-database.ts";
import { killedForMemory, outOfMemory } from "./out-of-memory.ts";
import { peerUrlMismatch } from "./peer-url-mismatch.ts";
import { permissionDenied } from "./permission-denied.ts";
import { portTaken, portTakenJudge } from "./port-taken.ts";
import { handlerPanic, processExited, startTimeout } from "./process-exited.ts";
import {
  knownBug,
  learnerRefused,
  notExecuted,
  storageVersionUnknown,
  tooManyLearners,
  wrongArchitecture,
} from "./program.ts";
import { selinuxDenied } from "./selinux-denied.ts";
import { spaceAlarm } from "./space-alarm.ts";
import { startedEmpty } from "./started-empty.ts";
import { stoppedBySignal } from "./stopped-by-signal.ts";
import { unitBroken } from "./unit-broken.ts";
import { v2Content } from "./v2-content.ts";
import { variableUnset } from "./variable-unset.ts";
import { waitsForQuorum } from "./waits-for-quorum.ts";
import { walIsMountPoint } from "./wal-is-mount-point.ts";
import { memberUnknown } from "./member-unknown.ts";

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
