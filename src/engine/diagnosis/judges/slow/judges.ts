import type { Judge } from "../../finding.ts";
import { peerBacklog, snapshotRefused } from "../peers/warned.ts";
import { briefDelays } from "./brief-delays.ts";
import { clockDrift } from "./clock-drift.ts";
import { defragmenting } from "./defragmenting.ts";
import { diskHangs } from "./disk-hangs.ts";
import { largeReads } from "./large-reads.ts";
import { leakedConnections } from "./leaked-connections.ts";
import { leakedWatches } from "./leaked-watches.ts";
import { handshakesStall, writesTimeOut } from "./logged-timeouts.ts";
import { longCompaction } from "./long-compaction.ts";
import { processPaused } from "./process-paused.ts";
import { sharedStorage } from "./shared-storage.ts";
import { slowDisk } from "./slow-disk.ts";
import { slowNetwork } from "./slow-network.ts";
import { timeoutsTooShort } from "./timeouts-too-short.ts";
import { tooLittleCpu } from "./too-little-cpu.ts";
import { tooManyWrites } from "./too-many-writes.ts";
import { waitingForOthers } from "./waiting-for-others.ts";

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
