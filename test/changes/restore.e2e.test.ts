/** Restores local members with real etcd. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { AlarmType } from "../etcd-client/client.ts";
import { everyPoint, oneOf } from "../support/matrix.ts";
import { ChangingSite } from "./site.ts";

/** Before and after each of 28 steps. */
const boundaries = 56;

describe("quorate restore", () => {
  let site: ChangingSite;
  const settings = { "heartbeat-interval": "100ms", "election-timeout": "1s" };
  const kept = (): number => readdirSync(dirname(site.dataOf("m0"))).filter((name) => name.includes("aside")).length;
  beforeAll(async () => {
    site = await ChangingSite.of(["3.4.23", "3.5.30"], { version: "3.4.23", members: ["m0", "m1", "m2"], settings });
    await site.up();
    await site.put("k/before");
    site.write({ version: "3.5.30" });
    await site.up();
    await site.must("backup");
    await site.put("k/later");
  }, 300_000);
  afterAll(() => site.leave());
  const saved = (): string => join(site.folder, ".quorate", "trial", "snapshots", site.saved()[0] ?? "");

  test("--dry-run prints the plan with its times, and changes nothing", async () => {
    const { stdout } = await site.must("restore", "--dry-run");
    expect(stdout).toMatch(/measured +\d.*\n +expected +about \d+ s/);
    expect(stdout).toContain(`${boundaries / 2} steps`);
    await site.must("restore", "--dry-run", "--json");
    expect([kept(), await site.keys("k/")]).toEqual([0, ["k/before", "k/later"]]);
  });

  test("refuses a snapshot with a changed value, and one that is cut", async () => {
    const bytes = readFileSync(saved());
    const changed = Buffer.from(bytes.toString("latin1").replaceAll("k/before", "k/bexore"), "latin1");
    for (const damaged of [changed, bytes.subarray(0, 9_000)]) {
      writeFileSync(join(site.folder, "damaged.db"), damaged);
      expect(said(await site.quorate("restore", "--snapshot", "damaged.db", "--yes"))).toContain("E_RESTORE_SOURCE");
    }
    expect(kept()).toBe(0);
  });

  test.each(oneOf(30, everyPoint(boundaries)))(
    "continues after kill -9 at boundary %i",
    { tags: ["promise/restore"] },
    async (at) => {
      const before = kept();
      await site.put("k/later");
      expect((await site.killedAt(at, "restore", "--yes")).code).toBe(255);
      expect(said(await site.quorate("up", "--yes"))).toMatch(/E_UNFINISHED|Nothing to do/);
      await site.must("restore", "--yes", "--json");
      expect([kept(), await site.keys("k/")]).toEqual([before + 1, ["k/before"]]);
      await site.must("plan");
    },
  );

  test(
    "is undone after the new members have served, and keeps their data too",
    { tags: ["promise/restore"] },
    async () => {
      await site.put("k/later");
      const script = readFileSync(join(dirname(site.dataOf("m0")), "run"), "utf8");
      expect((await site.killedAt(boundaries - 13, "restore", "--yes")).code).toBe(255);
      expect(await site.keys("k/")).toEqual(["k/before"]);
      expect((await site.must("restore", "--undo", "--yes")).stdout).toContain("the revision goes back");
      expect(await site.keys("k/")).toEqual(["k/before", "k/later"]);
      expect(readFileSync(join(dirname(site.dataOf("m0")), "run"), "utf8")).toBe(script);
      expect(readdirSync(dirname(site.dataOf("m0"))).filter((name) => name.endsWith("-undone"))).toHaveLength(1);
      await site.must("plan");
      expect(said(await site.quorate("restore", "--undo", "--yes"))).toContain("E_RESTORE_UNDO");
    },
  );

  test("finds a setting with which etcd does not start, before any member stops", async () => {
    const before = site.pidOf("m0");
    site.write({ settings: { ...settings, "auth-token": "jwt,pub-key=/absent.pem,sign-method=RS256" } });
    const refused = said(await site.quorate("restore", "--yes"));
    site.write({ settings });
    expect(refused).toMatch(/E_RESTORE_TRIAL[^]*auth/);
    expect(site.pidOf("m0")).toBe(before);
    await site.must("plan");
  });

  test("continues behind the fence when it was begun there, and leaves nothing for advise", async () => {
    expect((await site.killedAt(30, "restore", "--yes", "--fence")).code).toBe(255);
    expect((await site.must("restore", "--yes")).stdout).toContain("still closed to clients");
    expect(await site.keys("k/")).toEqual(["k/before"]);
    expect(said(await site.quorate("advise"))).not.toContain("corrupt data");
  });

  test("drops the alarms of the backup, and keeps the revision on request", async () => {
    const [url = ""] = site.urls();
    const header = () => site.withClient(async ({ maintenance }) => (await maintenance.status()).header, url);
    const { memberId = 0n, revision } = (await header()) ?? {};
    await site.withClient(({ maintenance }) => maintenance.activateAlarm(memberId, AlarmType.NOSPACE), url);
    await site.must("backup");
    await site.must("restore", "--yes", "--bump-revision", "0", "--no-fence");
    expect((await header())?.revision).toBe(revision);
    await site.put("k/later");
  });

  test("goes back to 3.4 with the snapshot of the upgrade, onto other members, which can be changed", async () => {
    site.write({ version: "3.4.23", members: ["m3"] });
    expect(said(await site.quorate("restore", "--yes"))).toContain("it is of etcd 3.5");
    await site.must("restore", "--snapshot", saved(), "--yes");
    expect(site.pidOf("m0")).toBeUndefined();
    await site.must("plan");
    await site.must("backup");
    site.write({ members: ["m3", "m4"] });
    await site.up();
    await site.must("hash-check");
    expect(await site.keys("k/")).toEqual(["k/before"]);
  });
});
