/**
 * Judges the recorded evidence of every trial again. `npm run test:cases -- doctor --record` renews it.
 * @module-tag slow
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { doctorLines } from "../../src/render/doctor-text.ts";
import { plain } from "../../src/render/style.ts";
import { readBundle } from "../../src/jobs/doctor/bundle.ts";
import { grade } from "./trials/grade.ts";
import { nameOf, recordedFolder, recordings } from "./trials/recordings.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-recorded-"));
afterAll(() => rmSync(folder, { recursive: true }));

function evidenceIn(bundle: string) {
  const path = join(folder, "bundle");
  writeFileSync(path, bundle);
  return readBundle(path);
}

test.each(recordings())("$trial, on $version", async (recording) => {
  const marks = [];
  const answers = [];
  for (const [look, bundle] of Object.entries(recording.bundles)) {
    const evidence = await evidenceIn(bundle);
    const diagnosis = diagnose(evidence);
    marks.push(grade(diagnosis, recording.truth));
    answers.push(`# ${look}`, ...doctorLines(diagnosis, evidence, { style: plain, width: 80, brief: false }), "");
  }
  expect(marks[0]).toEqual({ mark: "right", why: "" });
  expect(marks.filter(({ mark }) => mark === "wrong")).toEqual([]);
  await expect(answers.join("\n")).toMatchFileSnapshot(join(recordedFolder, `${nameOf(recording)}.txt`));
});
