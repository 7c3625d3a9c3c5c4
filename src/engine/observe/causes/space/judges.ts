import type { Judge } from "../finding.js";
import { alarmArmed } from "./alarm-armed.js";
import { freePages } from "./free-pages.js";
import { liveData } from "./live-data.js";
import { noCompaction } from "./no-compaction.js";
import { rewrittenKeys } from "./rewritten-keys.js";

export const spaceJudges: readonly Judge[] = [noCompaction, rewrittenKeys, freePages, liveData, alarmArmed];
