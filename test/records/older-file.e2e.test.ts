/** A cluster file that is older than the applied one, on machines with records of their own. etcdctl judges. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { loadSpec, openWorld, plan, survey } from "../../src/index.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { Colleagues, type Colleague } from "./colleagues.ts";

const version = "3.7.3";

describe("after a colleague has added two members and raised the quota", () => {
  const team = new Colleagues(version);
  const alice = team.founder;
  let bob: Colleague;
  let old: string;
  const members = async () => (await team.etcdctl(["member", "list"])).stdout.match(/, started, m\d/g)?.length;
  const quotas = async () => {
    const { stdout } = await team.etcdctl(["endpoint", "status", "--cluster", "-w", "json"]);
    return JSON.parse(stdout).map((one: { Status: { dbSizeQuota: number } }) => one.Status.dbSizeQuota / 2 ** 30);
  };

  beforeAll(async () => {
    alice.text = old = await team.file(1, "", "quota-backend-bytes: 1GiB");
    await alice.ends(0, "up", "--yes");
    bob = await (await team.exported("--for", "bob", "--with-ca-key"))();
    bob.text = await team.file(3, "", "quota-backend-bytes: 3GiB");
    expect(await bob.ends(0, "up", "--yes", "--accept-downtime")).not.toContain("E_LATER_CHANGE");
  });
  afterAll(() => team.leave());

  it(
    "`up` from the old file is refused with who, when and what, also if that file has a new edit",
    { tags: ["promise/older-file"] },
    async () => {
      for (const text of [old, `${old}service: { open-files: 4096 }\n`]) {
        alice.text = text;
        const refusal = await alice.ends(1, "up", "--yes", "--accept-downtime");
        expect(refusal).toMatch(/E_LATER_CHANGE.* bob on \S+ at 20\d\d-/);
        for (const field of ["quota-backend-bytes (1GiB → 3GiB)", "members.m1 (added)", "members.m2 (added)"])
          expect(refusal).toContain(field);
        expect(refusal).toContain("quorate state file");
      }
      expect(await alice.ends(1, "plan")).toContain("E_LATER_CHANGE");
      expect(await alice.ends(0, "status")).toContain("older than the applied one");
      expect([await members(), await quotas()]).toEqual([3, [3, 3, 3]]);
    },
  );

  it("the library's phases refuse it too", async () => {
    const spec = await loadSpec("cluster.yaml", { cwd: alice.folder });
    const world = await openWorld(spec);
    const surveyed = await survey(spec, world).finally(() => world.close());
    const codes = (options = {}) => plan(surveyed, options).problems.map(({ code }) => code);
    expect(codes()).toEqual(["E_LATER_CHANGE"]);
    expect(codes({ acceptRevert: true })).not.toContain("E_LATER_CHANGE");
  });

  it("the advised command prints the applied file", async () => {
    expect((await alice.quorate("state", "file")).stdout.trim()).toBe(bob.text.trim());
    expect(await alice.json("state", "file")).toMatchObject({ operator: "bob", isVouchedFor: true });
  });

  it("`up` from the old file still starts a stopped member", async () => {
    await bob.ends(0, "stop", "m2", "--yes");
    expect(await alice.ends(3, "up", "--yes")).toContain("members are only started");
    expect(await quotas()).toEqual([3, 3, 3]);
  });

  it("a rebuild, a renewal and a restore use the applied file, and leave this machine's as it is", async () => {
    alice.text = old;
    await team.etcdctl(["put", "kept", "1"]);
    await alice.ends(0, "backup", "--no-verify");
    await team.etcdctl(["del", "kept"]);
    for (const words of ["rebuild m2 --force", "certs renew --force", "restore latest"])
      expect(await alice.ends(0, ...words.split(" "), "--yes")).toContain("This run uses the applied file");
    expect((await team.etcdctl(["get", "kept", "--print-value-only"])).stdout).toBe("1\n");
    expect([await members(), await quotas(), alice.text]).toEqual([3, [3, 3, 3], old]);
    await alice.ends(1, "plan");
    await bob.ends(0, "plan");
  });

  it("a machine whose file has had the later value takes it back by an edit", async () => {
    alice.text = bob.text;
    await alice.ends(0, "status");
    alice.text = bob.text.replace("3GiB", "1GiB");
    expect(await alice.ends(0, "up", "--yes")).not.toContain("E_LATER_CHANGE");
    expect(await quotas()).toEqual([1, 1, 1]);
    expect(await bob.ends(1, "plan")).toContain("(3GiB → 1GiB)");
    await bob.ends(2, "plan", "--accept-revert");
  });

  it("after a member was replaced, `plan` blames the old file, and no member", async () => {
    const ports = await freePorts(2);
    bob.text = alice.text.replace(/m2: .*/, (line) =>
      line
        .replace("m2", "m3")
        .replaceAll("host-2", "host-3")
        .replaceAll(/port: \d+/g, () => `port: ${ports.pop()}`),
    );
    await bob.ends(0, "up", "--yes");
    const refusal = await alice.ends(1, "plan");
    expect(refusal).not.toMatch(/cannot be removed yet|bring back/);
    expect(refusal).toMatch(/older than the applied one: bob on .*members.m2 \(removed\) and members.m3 \(added\)/);
    expect((await team.etcdctl(["member", "list"])).stdout.match(/(?<=, started, )m\d/g)?.toSorted()).toEqual([
      "m0",
      "m1",
      "m3",
    ]);
    alice.text = bob.text;
    await alice.ends(0, "plan");
  });
});

describe("on one member", () => {
  async function founded(more = "", etcd = version): Promise<Colleagues> {
    const team = new Colleagues(etcd);
    teams.push(team);
    team.founder.text = await team.file(1, more);
    await team.founder.ends(0, "up", "--yes");
    return team;
  }
  const teams: Colleagues[] = [];
  afterAll(() => Promise.all(teams.map((team) => team.leave())));

  it("a file from before a colleague's upgrade does not downgrade etcd", async () => {
    const team = await founded("", "3.5.35");
    const folder = etcdFolder(team.version);
    team.founder.text = team.founder.text.replace(folder, join(folder, ".."));
    const other = await (await team.exported("--for", "bob"))(team.founder.text);
    await other.ends(0, "upgrade", "--to", "3.6.16", "--yes", "--accept-downtime");
    expect(await team.founder.ends(1, "up", "--yes", "--accept-downtime")).toContain("etcd.version (3.5.35 → 3.6.16)");
    expect((await team.etcdctl(["endpoint", "status"])).stdout).toContain(", 3.6.16, ");
  });

  it("a pipeline's revert passes, and its old job does not, also where `up` has no step", async () => {
    const team = await founded();
    const runner = await team.exported();
    const commit = (text: string) => ({ text, time: new Date().toISOString() });
    const job = async ({ text, time }: ReturnType<typeof commit>, code: number) =>
      (await runner(text)).ends(code, "up", "--yes", "--file-time", time);
    const first = commit(await team.file(1, "backup: { every: 1h }"));
    // A commit's time has whole seconds.
    await setTimeout(1_000);
    await job(first, 0);
    const revert = commit(await team.file(1));
    expect(await (await runner(revert.text)).ends(1, "up", "--yes")).toContain("backup.every (set to 1h)");
    await job(revert, 0);
    expect(await job(first, 1)).toContain("backup.every (removed)");
  });

  it("a copy that does not count refuses a repair with the flag, and supplies nothing", async () => {
    const team = await founded("tls: off");
    const other = await (await team.exported())();
    other.text = await team.file(1, "tls: off", "snapshot-count: 5000");
    await other.ends(0, "up", "--yes", "--accept-downtime");
    await team.founder.ends(0, "backup", "--no-verify");
    const refusal = await team.founder.ends(1, "restore", "latest", "--yes");
    expect(refusal).toMatch(/snapshot-count \(set to 5000\).*--accept-revert/);
    expect(await team.founder.ends(3, "state", "file")).toContain("snapshot-count: 5000");
    await team.founder.ends(0, "restore", "latest", "--yes", "--accept-revert");
  });

  it("without a record of the applied file, the hosts' journals refuse an old one", async () => {
    const team = await founded();
    const other = await (await team.exported("--for", "bob"))();
    other.text = await team.file(1, "", "snapshot-count: 5000");
    await other.ends(0, "up", "--yes", "--accept-downtime");
    for (const { records } of [team.founder, other])
      for (const name of ["applied.json", "seen.json", "shared.json"]) rmSync(join(records, name), { force: true });
    rmSync(team.onHost(0, "state", "shared.json"));
    expect(await team.founder.ends(1, "up", "--yes", "--accept-downtime")).toMatch(/bob on .*snapshot-count/);
    other.text = team.founder.text;
    await other.ends(2, "plan", "--accept-downtime");
  });

  it("a user that an export has added is not removed by a file from before it", async () => {
    const team = await founded("auth: { enabled: true }");
    const other = await (await team.exported("--for", "bob"))();
    writeFileSync(join(team.founder.folder, "cluster.yaml"), `${team.founder.text}service: { open-files: 4096 }\n`);
    await team.founder.ends(0, "export", "flannel", "--out", "flannel");
    const refusal = await other.ends(1, "up", "--yes");
    expect(refusal).toContain("auth.users.flannel (added)");
    expect(refusal).not.toContain("open-files");
    expect(readFileSync(team.onHost(0, "state", "shared.json"), "utf8")).not.toContain("open-files");
    expect((await team.etcdctl(["user", "list"])).stdout).toContain("flannel");
  });
});
