/** One case on its site, from the first start to the verdict. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildCluster } from "./build-cluster.ts";
import type { RepairCase } from "./case.ts";
import { judgeMembers, judgePeerUrls, judgeRepair, type Complaint } from "./judge.ts";
import { judgeNotes } from "./notes.ts";
import { Operator } from "./operator.ts";
import type { Site } from "./site.ts";
import { stageFault } from "./stage-fault.ts";
import type { Transcript } from "./transcript.ts";
import { Writer } from "./writer.ts";
import { mustKeepLateWrites, writeAfterBackup, writeBeforeBackup } from "./writes.ts";

export interface Verdict {
  /**
   * A `healed` cluster needed no command. In a `foreseen` case, a script has stopped the repair, as the rehearsal warned.
   * An `error` is the generator's, and says nothing about quorate.
   */
  readonly outcome: "passed" | "healed" | "foreseen" | "failed" | "error";
  readonly rehearsal?: Operator["rehearsal"];
  readonly complaint?: Complaint;
}

export interface CaseReport extends Verdict {
  readonly acts: readonly string[];
  readonly isLabSpoiled: boolean;
}

export async function runCase(site: Site, one: RepairCase, transcript: Transcript): Promise<CaseReport> {
  const operator = new Operator(site.shell, one, transcript);
  transcript.note(JSON.stringify(one));
  const writer = new Writer(site, one);
  const verdict = await tryRepair(site, one, operator, writer, transcript).catch((error: unknown): Verdict => {
    transcript.note((error as Error).stack ?? String(error));
    return { outcome: "error", complaint: String(error).split("\n")[0] };
  });
  await writer.stop();
  if (verdict.outcome === "failed") await operator.readText();
  transcript.note(`${verdict.outcome} ${verdict.complaint ?? ""}`);
  for (const member of site.members)
    writeFileSync(join(transcript.directory, `${member}.log`), await site.logOf(member).catch(String));
  return { ...verdict, rehearsal: operator.rehearsal, acts: operator.acts, isLabSpoiled: operator.hasKilledCommand };
}

async function tryRepair(
  site: Site,
  one: RepairCase,
  operator: Operator,
  writer: Writer,
  transcript: Transcript,
): Promise<Verdict> {
  await buildCluster(site, one);
  const backedUp = await writeBeforeBackup(site, one);
  const ofBackup = await operator.backUp();
  if (one.skipsRehearsal !== true) await operator.rehearse();
  const latest = await writeAfterBackup(site, one, backedUp);
  transcript.note("The fault is staged.");
  writer.start();
  await stageFault(site, one);
  writer.noteFault();
  const expected = { keys: mustKeepLateWrites(one) ? [latest] : [backedUp, latest], files: await site.ownersFiles() };
  const isWhole = async (): Promise<boolean> => (await judgeMembers(site, one, expected.keys, 0)) === undefined;
  const mayHeal = one.fault === "emptied" || one.fault === "replaced";
  let ofRepair: Complaint;
  if (mayHeal && (await isWhole())) await operator.examine(site.shell.target());
  else ofRepair = await operator.repair(isWhole);
  if (one.client === "writing") transcript.note(`${await writer.stop()} acknowledged writes must have been kept.`);
  const judgeMore = async (): Promise<Complaint> =>
    (await judgeNotes(site, one)) ?? (await writer.judge()) ?? (await judgePeerUrls(site, one));
  // The cluster may also have healed while doctor examined it.
  if (ofRepair === undefined || (mayHeal && !operator.hasRunRepair && (await isWhole())))
    ofRepair = await judgeRepair(site, one, expected, judgeMore);
  const isForeseen = operator.rehearsal === "not fully tried" && ofRepair?.includes("E_LIST_CHANGED") === true;
  if (isForeseen && ofBackup === undefined) return { outcome: "foreseen", complaint: ofRepair };
  const complaint = [ofBackup, ofRepair].filter(Boolean).join("; ");
  if (complaint !== "") return { outcome: "failed", complaint };
  return { outcome: operator.hasRunRepair ? "passed" : "healed" };
}
