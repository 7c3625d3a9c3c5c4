/**
 * While a member's data moves or changes its owner, its unit is held: it starts nothing, not even at a boot. The record
 * of the move is a comment in the same file. So one write changes both, and no record outlives its unit. Pure.
 */
import * as z from "zod/mini";
import { parseRecord, recordText } from "../../base/files/record-format.ts";
import type { DataLayout } from "./data-layout.ts";

/** A directory that a move leaves behind. */
export interface KeptDirectory {
  readonly path: string;
  /** Its new name; absent when its disk is read-only. */
  readonly to?: string | undefined;
}

export interface MoveRecord {
  /** copying: the data is in `from`, and a copy counts for nothing. copied: the data is the verified copy in `to`. */
  readonly phase: "copying" | "copied";
  readonly from: DataLayout;
  readonly to: DataLayout;
  readonly kept: readonly KeptDirectory[];
}

const path = z.string().check(z.startsWith("/"));
const layout = z.object({ data: path, walDir: z.optional(path) });
const recordShape = z.object({
  phase: z.enum(["copying", "copied"]),
  from: layout,
  to: layout,
  kept: z.array(z.object({ path, to: z.optional(path) })),
});

const label = "# Held by quorate until `quorate up` has finished this move: ";
const ofEveryStart = "ConditionPathExists=!/\n";
/** From systemd 254 on, an automatic restart skips the conditions in [Unit]. A hold of 0.4.0 lacks these lines. */
const ofAutomaticRestart = "[Service]\nExecCondition=+/bin/false\n[Unit]\n";
const hold = new RegExp(`^${label}(.*)\n(?:${ofEveryStart}(?:${RegExp.escape(ofAutomaticRestart)})?|exit 1\n)?`, "m");

/** @param text of a systemd unit or a run script of quorate. The hold follows its first line. */
export function heldUnit(text: string, record: MoveRecord): string {
  const obstacle = text.startsWith("#!") ? "exit 1\n" : ofEveryStart + ofAutomaticRestart;
  const lines = `${label}${recordText("record of a move", record)}${obstacle}`;
  return releasedUnit(text).replace(/^(#!.*|\[Unit\])\n/m, (first) => first + lines);
}

export const releasedUnit = (text: string): string => text.replace(hold, "");

/** @throws QuorateError E_RECORD_FORMAT */
export function moveRecordIn(text: string | undefined): MoveRecord | undefined {
  const stored = hold.exec(text ?? "")?.[1];
  return stored === undefined ? undefined : recordShape.safeParse(parseRecord("record of a move", stored).value).data;
}
