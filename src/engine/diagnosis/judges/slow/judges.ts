import type { Judge } from "../../finding.js";
import { peerBacklog, snapshotRefused } from "../peers/warned.js";
import { briefDelays } from "./brief-delays.js";
import { clockDrift } from "./clock-drift.js";
import { defragmenting } from "./defragmenting.js";
import { diskHangs } from "./disk-hangs.js";
import { largeReads } from "./large-reads.js";
import { leakedConnections } from "./leaked-connections.js";
import { leakedWatches } from "./leaked-watches.js";
import { handshakesStall, writesTimeOut } from "./logged-timeouts.js";
import { longCompaction } from "./long-compaction.js";
import { processPaused } from "./process-paused.js";
import { sharedStorage } from "./shared-storage.js";
import { slowDisk } from "./slow-disk.js";
import { slowNetwork } from "./slow-network.js";
import { timeoutsTooShort } from "./timeouts-too-short.js";
import { tooLittleCpu } from "./too-little-cpu.js";
import { tooManyWrites } from "./too-many-writes.js";
import { waitingForOthers } from "./waiting-for-others.js";

export const slowJudges: readonly Judge[] = [
  processPaused,
  diskHangs,
  defragmenting,
  timeoutsTooShort,
  sharedStorage,
  slowDisk,
  tooLittleCpu,
  tooManyWrites,
  largeReads,
  slowNetwork,
  waitingForOthers,
  peerBacklog,
  snapshotRefused,
  writesTimeOut,
  handshakesStall,
  briefDelays,
  longCompaction,
  leakedConnections,
  leakedWatches,
  clockDrift,
];
