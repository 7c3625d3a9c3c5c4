import { setImmediate as turn } from "node:timers/promises";
import { expect, test } from "vitest";
import { openInTurn } from "../../src/jobs/connect/workload/open-in-turn.ts";

type Starts = Record<string, string | undefined>;

/** @param harms what the opening of each member does to the members' starts */
async function opening(harms: Record<string, Starts>, starts: Starts = { a: "1", b: "1", c: "1" }): Promise<string> {
  const log: string[] = [];
  async function open({ name }: { name: string }): Promise<void> {
    log.push(name);
    await turn();
    Object.assign(starts, harms[name]);
    log.push("open");
  }
  const members = Object.keys(starts).map((name) => ({ name }));
  await openInTurn(members, async (name) => starts[name], open).catch(({ message }: Error) => log.push(message));
  return log.join(" ");
}

test("members are opened one at a time, and one that was down before stops nothing", async () => {
  expect(await opening({}, { a: undefined, b: "1", c: "1" })).toBe("a open b open c open");
});

test.each([
  ["stops serving", { a: { a: undefined } }, /^a open a has stopped serving/],
  ["restarts", { a: { a: "2" } }, /^a open a has restarted/],
  ["fails a little later", { b: { a: undefined } }, /^a open b open a has stopped serving/],
])("no further member is opened when one %s", async (_, harms, expected) => {
  expect(await opening(harms)).toMatch(expected);
});
