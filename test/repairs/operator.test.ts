/** The operator must be no cleverer than the rules allow. A scripted quorate prints the advice and the refusals. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { Step } from "../harness/advice/steps.ts";
import type { Traits } from "./case.ts";
import { plainTraits } from "./generate.ts";
import { bundleName, Operator } from "./operator.ts";
import type { Shell } from "./site.ts";
import { Transcript } from "../cases/transcript.ts";

const directory = mkdtempSync(join(tmpdir(), "quorate-operator-"));
afterAll(() => rmSync(directory, { recursive: true }));

const step = (command: string, condition?: string): Step => ({
  text: `run ${command}`,
  commands: [command.split(" ")],
  if: condition,
});

/** @param refusals the repairs fail with these in turn, and then succeed */
async function follow(fault: Traits["fault"], steps: readonly Step[], refusals: readonly string[] = []) {
  const typed: string[] = [];
  const answer = JSON.stringify({ diagnosis: { summary: "down", findings: [{ steps }] }, repair: { kind: "none" } });
  const shell: Shell = {
    directory,
    target: () => [],
    everyHost: () => ["--ssh", "a"],
    async quorate(args) {
      writeFileSync(join(directory, bundleName), "");
      if (args[0] === "doctor") return { code: 3, stdout: answer, stderr: "", took: 1 };
      const refusal = refusals[typed.push(args.join(" ")) - 1];
      return { code: refusal === undefined ? 0 : 1, stdout: "", stderr: refusal ?? "", took: 1 };
    },
  };
  const operator = new Operator(shell, { id: "plain", ...plainTraits, fault }, new Transcript(join(directory, "case")));
  return { complaint: await operator.repair(async () => false), typed };
}

const recover = [step("quorate recover")];

test("only the first command whose condition is true is run, even if it is refused", async () => {
  const steps = [step("mount -a", "a disk is not mounted"), step("quorate rebuild etcd-0"), ...recover];
  expect(await follow("wal", steps, ["E_NO_QUORUM"])).toEqual({
    complaint: "rebuild exits with 1: E_NO_QUORUM",
    typed: ["rebuild etcd-0 --yes"],
  });
});

test("the cluster's name is given when quorate asks for it", async () => {
  const { typed } = await follow("wal", recover, ["give --yes --name shop"]);
  expect(typed).toEqual(["recover --yes", "recover --yes --name shop"]);
});

test("a host is called gone only if it is", async () => {
  expect((await follow("gone", recover, ["add --gone"])).typed.at(-1)).toBe("recover --gone etcd-0 --yes");
  expect((await follow("wal", recover, ["add --gone"])).typed).toEqual(["recover --yes"]);
});

test("a second question is a failure", async () => {
  const { complaint } = await follow("gone", recover, ["name the hosts with --ssh", "add --gone"]);
  expect(complaint).toBe("recover exits with 1: add --gone");
});

test("steps by hand are a failure, and so is no advice", async () => {
  expect((await follow("wal", [step("systemctl start etcd"), ...recover])).complaint).toContain("a step by hand");
  expect((await follow("wal", [])).complaint).toBe("doctor advises no command: down");
});
