/**
 * Judges the evidence of every recorded case again. `npm run test:cases -- repairs --record` stores it.
 * @module-tag slow
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";
import { readBundle } from "../../src/jobs/doctor/bundle.ts";
import { hasLostHosts, stepsToFirstCommand } from "./advice.ts";
import { quorumOf, survivorsOf, victimsOf, type Traits } from "./case.ts";
import { readRecordings } from "./recordings.ts";

const directory = mkdtempSync(join(tmpdir(), "quorate-replay-"));
afterAll(() => rmSync(directory, { recursive: true }));

/** @returns the repairs that the traits call for. `ask` leaves it to the operator to say that a host is gone. */
function repairsFor(traits: Traits): string[] {
  const { fault, age, history } = traits;
  const survivors = survivorsOf(traits).length;
  const question = hasLostHosts(traits) ? ["ask"] : [];
  if (fault === "gone") return question;
  if (survivors >= quorumOf(traits)) return ["rebuild", ...question];
  if (fault === "wal") return ["recover"];
  // Some of the members without data may join by themselves, and bring the quorum back.
  if (survivors > 0) return fault === "database" ? ["recover"] : ["recover", "rebuild", ...question];
  if (fault !== "database" || history === "restored") return ["restore", ...question];
  // A WAL that begins with the cluster has more than the backup.
  return age === "young" ? ["recover"] : ["recover", "restore"];
}

const verbsOf: Readonly<Record<string, readonly string[]>> = {
  rebuild: ["rebuild", "recover", "doctor"],
  recover: ["recover", "doctor"],
  restore: ["restore", "doctor"],
};

test.each(readRecordings())("$case.id gets the repair that its traits call for", async ({ case: one, bundle }) => {
  const path = join(directory, "bundle");
  writeFileSync(path, bundle);
  const evidence = await readBundle(path);
  const diagnosis = diagnose(evidence);
  const repair = repairFor(diagnosis, evidence);
  const steps = stepsToFirstCommand({ diagnosis, repair }, one);
  const command = steps.at(-1)?.commands[0] ?? [];
  const asksWhoIsGone = steps.some((step) => step.text.includes("--gone") || step.if?.includes("gone"));
  const chosen = repair.kind === "none" && asksWhoIsGone ? "ask" : repair.kind;
  const answered = survivorsOf(one).length > 0 ? "recover" : "restore";

  expect(repairsFor(one)).toContain(chosen);
  // Without a printed command, the operator answers the question or takes the offer of `doctor --fix`.
  expect(verbsOf[chosen === "ask" ? answered : chosen]).toContain(command[1] ?? "doctor");
  expect(
    command.filter((word) => survivorsOf(one).includes(word)),
    "survivors that the command names",
  ).toEqual([]);
  if (repair.kind === "rebuild") expect(victimsOf(one)).toContain(repair.member);
  expect(bundle).not.toMatch(/quorate-tests|open-sesame/);
});
