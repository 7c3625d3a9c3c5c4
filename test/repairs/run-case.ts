/** One case on its site, from the first start to the verdict. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Verdict } from "../cases/kind.ts";
import { buildCluster } from "./build-cluster.ts";
import type { RepairCase } from "./case.ts";
import { judgeMembers, judgePeerUrls, judgeRepair } from "./judge.ts";
import type { Complaint } from "../harness/judge.ts";
import { judgeNotes } from "./notes.ts";
import { Operator } from "./operator.ts";
import type { Site } from "./site.ts";
import { stageFault } from "./stage-fault.ts";
import type { Transcript } from "../cases/transcript.ts";
import { Writer } from "./writer.ts";
import { mustKeepLateWrites, writeAfterBackup, writeBeforeBackup } from "./writes.ts";

interface Ending {
  /** healed: it needed no command. foreseen: a script has stopped the repair, as the rehearsal warned. */
  readonly end: "repaired" | "healed" | "foreseen" | "failed" | "error";
  readonly complaint?: Complaint;
}

export interface CaseReport extends Verdict {
  readonly isLabSpoiled: boolean;
}

export async function runCase(site: Site, one: RepairCase, transcript: Transcript): Promise<CaseReport> {
  const operator = new Operator(site.shell, one, transcript);
  transcript.note(JSON.stringify(one));
  const writer = new Writer(site, one);
  const { end, complaint } = await tryRepair(site, one, operator, writer, transcript).catch(
    (error: unknown): Ending => {
      transcript.note((error as Error).stack ?? String(error));
      return { end: "error", complaint: String(error).split("\n")[0] };
    },
  );
  await writer.stop();
  if (end === "failed") await operator.readText();
  transcript.note(`${end} ${complaint ?? ""}`);
  for (const member of site.members)
    writeFileSync(join(transcript.directory, `${member}.log`), await site.logOf(member).catch(String));
  const { rehearsal, acts, hasKilledCommand } = operator;
  const outcome = end === "failed" || end === "error" ? end : "passed";
  const labels = [
    ...(outcome === "passed" ? [end] : []),
    ...(rehearsal ? [`rehearsal: ${rehearsal}, then ${end}`] : []),
  ];
  return { outcome, complaint, acts, labels, isLabSpoiled: hasKilledCommand };
}

async function tryRepair(
  site: Site,
  one: RepairCase,
  operator: Operator,
  writer: Writer,
  transcript: Transcript,
): Promise<Ending> {
  await buildCluster(site, one);
  const backedUp = await writeBeforeBackup(site, one);
  const ofBackup = await operator.backUp();
  if (one.skipsRehearsal !== true) await operator.rehearse();
  const latest = await writeAfterBackup(site, one, backedUp);
  transcript.note("The fault is staged.");
  writer.begin();
  await stageFault(site, one);
  writer.noteFault();
  const expected = { keys: mustKeepLateWrites(one) ? [latest] : [backedUp, latest], files: await site.ownersFiles() };
  const isWhole = async (): Promise<boolean> => (await judgeMembers(site, one, expected.keys, 0)) === undefined;
  const mayHeal = one.fault === "emptied" || one.fault === "replaced";
  let ofRepair: Complaint;
  if (mayHeal && (await isWhole())) await operator.examine(site.shell.target());
  else ofRepair = await operator.repair(isWhole);
  if (one.client === "writing") {
    await writer.stop();
    transcript.note(`${writer.acknowledged.length} acknowledged writes must have been kept.`);
  }
  const judgeMore = async (): Promise<Complaint> =>
    (await judgeNotes(site, one)) ?? (await writer.judge()) ?? (await judgePeerUrls(site, one));
  // The cluster may also have healed while doctor examined it.
  if (ofRepair === undefined || (mayHeal && !operator.hasRunRepair && (await isWhole())))
    ofRepair = await judgeRepair(site, one, expected, judgeMore);
  const isForeseen = operator.rehearsal === "not fully tried" && ofRepair?.includes("E_LIST_CHANGED") === true;
  if (isForeseen && ofBackup === undefined) return { end: "foreseen", complaint: ofRepair };
  const complaint = [ofBackup, ofRepair].filter(Boolean).join("; ");
  if (complaint !== "") return { end: "failed", complaint };
  return { end: operator.hasRunRepair ? "repaired" : "healed" };
}
