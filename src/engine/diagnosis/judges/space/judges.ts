import type { Judge } from "../../finding.ts";
import { alarmArmed } from "./alarm-armed.ts";
import { diskFull } from "./disk-full.ts";
import { diskLow, diskReadOnly } from "./disk-state.ts";
import { freePages } from "./free-pages.ts";
import { liveData } from "./live-data.ts";
import { noCompaction } from "./no-compaction.ts";
import { openedFull } from "./opened-full.ts";
import { quotaReached } from "./quota-reached.ts";
import { rewrittenKeys } from "./rewritten-keys.ts";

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
