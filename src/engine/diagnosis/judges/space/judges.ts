import type { Judge } from "../../finding.js";
import { alarmArmed } from "./alarm-armed.js";
import { diskFull } from "./disk-full.js";
import { diskLow, diskReadOnly } from "./disk-state.js";
import { freePages } from "./free-pages.js";
import { liveData } from "./live-data.js";
import { noCompaction } from "./no-compaction.js";
import { openedFull } from "./opened-full.js";
import { quotaReached } from "./quota-reached.js";
import { rewrittenKeys } from "./rewritten-keys.js";

export const spaceJudges: readonly Judge[] = [
  diskFull,
  diskReadOnly,
  diskLow,
  noCompaction,
  rewrittenKeys,
  freePages,
  liveData,
  alarmArmed,
  quotaReached,
  openedFull,
];
