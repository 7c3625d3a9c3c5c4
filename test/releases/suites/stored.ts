/** Backups, archives, exports, the state of `serve`, and unfinished work of each release, opened by today's build. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { LocalOperator, said } from "../../cli/quorate.ts";
import { recover } from "../../recovery/broken-cluster.ts";
import { freePorts } from "../../support/free-ports.ts";
import { until } from "../../support/until.ts";
import { harm } from "../../harness/harms.ts";
import { ask, tokenIn } from "../../web/served.ts";
import { ReleasedCluster } from "../released-cluster.ts";
import { isFrom, type Release } from "../releases.ts";

/** The first release stores none of these. */
export function storedBy(release: Release): void {
  const cluster = new ReleasedCluster(release);
  let backedUp: unknown;
  let archived: unknown;
  afterAll(() => cluster.leave());

  beforeAll(async () => {
    await cluster.initByRelease();
    await cluster.releasedMust("up", "--yes");
    await cluster.etcdctl("put", "/a", "in the backup");
    backedUp = await cluster.content();
    await cluster.releasedMust("backup");
    await cluster.etcdctl("put", "/b", "in the archive");
    await cluster.releasedMust("archive", "--once");
    await cluster.etcdctl("del", "/a");
    await cluster.etcdctl("put", "/c", "in a second segment");
    await cluster.releasedMust("archive", "--once");
    archived = await cluster.content();
    await cluster.releasedMust("export", "keys", "--out", "keys.jsonl");
  });

  it("the backups are listed alike, and pass their proof", async () => {
    const { backups } = JSON.parse((await cluster.releasedMust("backups", "--json")).stdout) as { backups: object[] };
    expect(backups).toHaveLength(1);
    expect(await cluster.json("backups")).toMatchObject({
      backups: [{ ...backups[0], ageMs: expect.any(Number), rpoMs: expect.any(Number) }],
    });
    await cluster.must("backup", "verify");
  });

  it("the exported records let another operator use the cluster", async () => {
    const identity = await generateX25519Identity();
    writeFileSync(cluster.at("identity"), identity, { mode: 0o600 });
    await cluster.releasedMust("state", "export", "state.age", "--recipient", await identityToRecipient(identity));
    const other = new LocalOperator();
    onTestFinished(() => rmSync(other.folder, { recursive: true }));
    const imported = await other.quorate(
      "state",
      "import",
      cluster.at("state.age"),
      "--identity",
      cluster.at("identity"),
    );
    expect(imported.code, said(imported)).toBe(0);
    expect(await other.json("health")).toMatchObject({ healthy: true });
  });

  it("the state of serve keeps its sessions, its audit trail and its history", async () => {
    const [port] = await freePorts(1);
    const url = `http://127.0.0.1:${port}`;
    const state = (path: string) => cluster.at(`.quorate/_serve/${path}`);
    const { session } = await cluster.whileServing(cluster.releasedMain, port!, async () => {
      const signedIn = await ask(`${url}/api/sign-in`, { body: { token: tokenIn(cluster.folder, "operator") } });
      // Only the active process saves its state.
      await until(async () => /^quorate_serve_active\{.*\} 1$/m.test((await ask(`${url}/metrics`)).text), 120_000);
      return JSON.parse(signedIn.text) as { session: string };
    });
    const memory = state(`clusters/${readdirSync(state("clusters"))[0]}`);
    writeFileSync(memory, JSON.stringify({ ...JSON.parse(readFileSync(memory, "utf8")), leaderChanges: 41 }));
    await cluster.whileServing(cluster.main, port!, async () => {
      const audit: unknown = JSON.parse((await ask(`${url}/api/audit`, { token: session })).text);
      const signIn = expect.objectContaining({ user: "operator" });
      expect(audit).toMatchObject({ breaks: [], entries: expect.arrayContaining([signIn]) });
      expect((await ask(`${url}/metrics`)).text).toMatch(/^quorate_leader_changes_total\{.*\} 4[1-9]$/m);
    });
  });

  it("the archive is restored to its end", async () => {
    await cluster.etcdctl("del", "", "--prefix");
    await cluster.must("restore", "--revision", "latest", "--yes");
    expect(await cluster.content()).toEqual(archived);
  });

  it("a restore that was killed after it replaced data is finished, from the backup", async () => {
    // From 0.5.0 on, a serving cluster with an archive is set back only to a named backup.
    const named = isFrom("3c503d9", release) ? ["proven"] : [];
    await cluster.releasedUntil("exchange-data", "restore", ...named, "--yes");
    await cluster.must("restore", ...named, "--yes");
    expect(await cluster.content()).toEqual(backedUp);
    await cluster.must("plan");
  });

  it("the exported keys are imported", async () => {
    await cluster.must("import", "keys", "keys.jsonl", "--yes");
    expect(await cluster.etcdctl("get", "/c", "--print-value-only")).toContain("in a second segment");
  });

  it("a recovery that was killed after it removed the other members is finished", async () => {
    const content = await cluster.content();
    await cluster.kill("etcd-0", "etcd-1", "etcd-2");
    await harm(cluster, "data removed", ["etcd-1", "etcd-2"]);
    await cluster.releasedUntil("remove-others", ...recover);
    const record = readFileSync(cluster.at(".quorate/trial/members/etcd-0/state/recovery.json"), "utf8");
    if (release.name !== "dc419e5") expect(JSON.parse(record)).toMatchObject({ format: 2 });
    await cluster.must(...recover);
    expect(await cluster.content()).toEqual(content);
    await cluster.must("plan");
  });
}
