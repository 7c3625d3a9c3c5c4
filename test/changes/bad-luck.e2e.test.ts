/** A rolling restart with a setting with which etcd does not start. */
import { afterEach, describe, expect, it } from "vitest";
import { healthLines } from "../cli/quorate.ts";
import { said } from "../support/ended.ts";
import { ChangingSite } from "./site.ts";

const members = ["m0", "m1", "m2"];

describe("a rolling restart with an invalid setting", { timeout: 600_000 }, () => {
  let site: ChangingSite;
  afterEach(() => site?.leave());

  async function createCluster(): Promise<void> {
    site = await ChangingSite.of(["3.5.30"], { version: "3.5.30", members });
    await site.up();
    await site.put("kept/0");
  }

  const pids = (): readonly (number | undefined)[] => members.map((name) => site.pidOf(name));

  it("restores the first member, restarts no other, and `undo` restarts none", async () => {
    await createCluster();
    const before = pids();
    // The plan does not check this setting, because only etcd knows its kinds of tokens.
    site.write({ settings: { "auth-token": "no-such-kind" } });
    const ended = await site.quorate("up", "--yes");
    expect(ended.code, said(ended)).toBe(1);
    // The order depends on the leader, which is restarted last.
    const first = /(m\d) {2}restart it: new settings +E_MEMBER_FAILED/.exec(ended.stderr)?.[1] ?? "";
    expect(members, said(ended)).toContain(first);
    expect(ended.stderr).toMatch(/invalid auth options/);
    expect(ended.stdout).toContain(`${first}  was restored to its earlier settings, and is healthy again`);
    const after = pids();
    const restarted = members.filter((_, index) => after[index] !== before[index]);
    expect(restarted, "no other member was restarted").toEqual([first]);
    expect(site.argumentsOf(first)?.filter((flag) => flag.startsWith("--auth-token"))).toEqual([]);
    const health = await site.quorate("health");
    expect(health.code, said(health)).toBe(0);
    expect(health.stdout.match(healthLines)).toHaveLength(3);
    expect((await site.quorate("plan")).code, "the file still has the setting").toBe(2);
    const { runs } = await site.json<{ runs: { run: string; outcome: string }[] }>("log");
    const newest = runs.toSorted((one, other) => (one.run < other.run ? -1 : 1)).at(-1);
    expect(newest?.outcome).toBe("failed (E_MEMBER_FAILED)");
    const undone = await site.quorate("undo", newest?.run ?? "", "--yes");
    expect(undone.code, said(undone)).toBe(0);
    expect(pids(), "undo restarts no member").toEqual(after);
    const plan = await site.quorate("plan");
    expect(plan.code, said(plan)).toBe(0);
    await site.put("kept/1");
    expect(await site.keys("kept/")).toEqual(["kept/0", "kept/1"]);
  });
});
