/** The follower must be no cleverer than a user. A scripted quorate prints the refusals. */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { argumentsIn, commandOf, wordsOf } from "./commands.ts";
import { followSteps, type User } from "./follow.ts";
import { holds, stepsOf } from "./steps.ts";

/** @param refusals the commands fail with these in turn, and then succeed */
async function follow(next: string, refusals: readonly string[] = [], own: Partial<User> = {}) {
  const typed: string[] = [];
  async function type(line: string) {
    const refusal = refusals[typed.push(line) - 1];
    return { code: refusal === undefined ? 0 : 1, stdout: "", stderr: refusal ?? "" };
  }
  const user: User = {
    quorate: (args) => type(args.join(" ")),
    shell: (host, command) => type(`${host}# ${command}`),
    ...own,
  };
  return { ...(await followSteps(stepsOf({ next }), user, ["up"])), typed };
}

test("a command has the words that sh gives it", () => {
  const words = ["keys", "it's", "two words", "", "$HOME", "--at=1,2"];
  const command = commandOf(words);
  const printed = execFileSync("sh", ["-c", `printf '%s\\n' ${command}`], { encoding: "utf8" });
  expect(printed.split("\n").slice(0, -1)).toEqual(words);
  expect(wordsOf(command)).toEqual(words);
});

test("the advised commands are those in backticks, also across the end of a line", () => {
  const next = "run `systemctl daemon-reload` there, and run `quorate up\n  --balancer-updated`";
  expect(argumentsIn(next, "systemctl")).toEqual([["daemon-reload"]]);
  expect(argumentsIn(next)).toEqual([["up", "--balancer-updated"]]);
});

test("another program runs on the host that the step names", async () => {
  const { typed } = await follow("on the host of etcd-1, run `sudo systemctl start etcd`; run `sudo quorate status`");
  expect(typed).toEqual(["etcd-1# systemctl start etcd", "status"]);
});

test("an unknown condition is false, and only then the other way is taken", async () => {
  const next = "if it rains, run `quorate stop`; otherwise run `quorate up`";
  const knowing = (pattern: RegExp) => ({ holds: (condition: string) => holds(condition, [[pattern, true]]) });
  expect((await follow(next, [], knowing(/snows/))).typed).toEqual(["up"]);
  expect((await follow(next, [], knowing(/rains/))).typed).toEqual(["stop"]);
});

test("an unknown manual step ends the following", async () => {
  const next = "mount the disk; run `quorate up`";
  expect(await follow(next)).toEqual({ done: [], stuckAt: "mount the disk;", typed: [] });
  expect((await follow(next, [], { byHand: () => true })).typed).toEqual(["up"]);
});

test("a command that fails ends the following, and gets no flag that its refusal names", async () => {
  const followed = await follow("run `quorate defrag`; run `quorate up`", ["add --force"]);
  expect(followed).toMatchObject({ error: "add --force", typed: ["defrag"] });
});

test("consent is added as far as quorate asks for it", async () => {
  const refusals = ["E_NOT_CONFIRMED", "E_NOT_CONFIRMED: give --yes --name shop."];
  const typed = ["recover", "recover --yes", "recover --yes --name shop"];
  expect((await follow("run `quorate recover`", refusals)).typed).toEqual(typed);
  const withheld = await follow("run `quorate recover`", refusals, { givesName: () => false });
  expect(withheld).toMatchObject({ typed: typed.slice(0, 2), error: refusals[1] });
});

test.each([
  ["run the same command again", ["up"]],
  ["run the same command with --accept-downtime", ["up --accept-downtime"]],
  ["the same command with --move-aside etcd-1", ["up --move-aside etcd-1"]],
  ["run the same command with --deletion ID", []],
  ["stop all members, and run the same command again", []],
])("%j leads to %j", async (next, typed) => {
  expect((await follow(next)).typed).toEqual(typed);
});
