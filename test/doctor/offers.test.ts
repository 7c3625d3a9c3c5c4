/** The commands below doctor's answer work for the operator who gets them. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { Access, ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";
import { noRepairLines, offerLines } from "../../src/render/repair-text.ts";
import { plain } from "../../src/render/style.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { jsonLine } from "./logs/reading.ts";
import { everyLook } from "./recorded-evidence.ts";

const looks = everyLook();
const layout = { style: plain, width: 300, brief: false };

function evidenceOf(name: string, access: Partial<Access> = {}): ClusterEvidence {
  const { evidence } = looks.find((look) => look.name.startsWith(name))!;
  return { ...evidence, access: { ...evidence.access, flags: "", ...access } };
}

function answerTo(evidence: ClusterEvidence): { commands: string[]; offer: string; refusal: string } {
  const diagnosis = diagnose(evidence);
  const repair = repairFor(diagnosis, evidence);
  return {
    commands: diagnosis.findings[0]?.commands.map((argv) => argv.join(" ")) ?? [],
    offer: offerLines(repair, evidence, layout).join(""),
    refusal: repair.kind === "none" ? noRepairLines(repair, evidence, layout).join("") : "",
  };
}

test("root on the last host of three is told which hosts must be gone", () => {
  const seen = evidenceOf("two of three voters are stopped (endpoints)", { canRepair: true, sudo: "had" });
  const host = { state: "reached", process: { state: "running" } } as const;
  const members = seen.members.map((one) => (one.name === "m1" ? { ...one, host } : one));
  const { commands, refusal } = answerTo({ ...seen, members });
  expect(commands).toEqual(["sudo quorate recover --gone m2 --gone m3"]);
  expect(refusal).toContain("a host that quorate does not reach");
});

test("hosts that were only read get a rebuild with the same hosts, and no second command for it", () => {
  const access: Access = { kind: "connection", canRepair: true, flags: " --ssh a --ssh b --ssh c" };
  const { commands, offer } = answerTo(evidenceOf("a member on an older copy of its data (log", access));
  expect(commands[0]).toBe("quorate rebuild m3 --ssh a --ssh b --ssh c");
  expect(offer).toBe("");
});

test("without root on a member's host, the steps there and --fix begin with sudo", () => {
  const { commands, offer } = answerTo(evidenceOf("a member that was removed (both)", { sudo: "needs" }));
  expect(commands).toEqual([expect.stringMatching(/^sudo mv /)]);
  const stopped = answerTo(evidenceOf("one of three voters is stopped", { sudo: "needs" }));
  expect([offer, stopped.offer, stopped.refusal].join("\n")).toMatch(
    /`sudo quorate doctor --fix`.*\n.*`sudo quorate doctor --fix`/,
  );
});

test("two voters under the alarm NOSPACE get --accept-downtime", () => {
  const seen = evidenceOf("a full database that was never compacted");
  const [first] = seen.listed ?? [];
  const { commands, offer } = answerTo({ ...seen, listed: [first!, { ...first!, id: "2b", name: "other" }] });
  expect(commands).toEqual(["quorate recover-space --accept-downtime"]);
  expect(offer).toBe("");
});

test.each([
  ["/usr/local/bin/quorate doctor --logs etcd.log", "`sudo systemctl stop etcd.service`"],
  ["/bin/bash", "`systemctl stop etcd.service`"],
])("under sudo %s, the advice has %s", async (command, step) => {
  const cwd = mkdtempSync(join(tmpdir(), "quorate-sudo-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const error = "the member has been permanently removed from the cluster";
  writeFileSync(join(cwd, "etcd.log"), `$ journalctl -u etcd\n${jsonLine(1, "warn", "server error", { error })}\n`);
  const env = { USER: "root", SUDO_COMMAND: command };
  expect((await quorate(["doctor", "--logs", "etcd.log"], { cwd, env, width: 200 })).out).toContain(step);
});
