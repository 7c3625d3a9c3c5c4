/** What each release from f310340 on stores: `stops.json` on the hosts, and `last-backup.json` on this machine. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readLastTaken } from "../../../src/data/backup/last-taken.ts";
import { said } from "../../cli/quorate.ts";
import { ReleasedCluster } from "../released-cluster.ts";
import type { Release } from "../releases.ts";

async function startedBy(release: Release): Promise<ReleasedCluster> {
  const cluster = new ReleasedCluster(release);
  onTestFinished(() => cluster.leave());
  await cluster.initByRelease();
  await cluster.releasedMust("up", "--yes");
  return cluster;
}

export function stopsOf(release: Release): void {
  it("a member that it has stopped on request is not taken for a failure, and `up` ends the stop", async () => {
    const cluster = await startedBy(release);
    await cluster.releasedMust("stop", "etcd-1", "--yes");
    const record = cluster.at(".quorate/trial/members/etcd-0/state/stops.json");
    const { format, stops } = JSON.parse(readFileSync(record, "utf8"));
    expect([format, stops.length]).toEqual([1, 1]);

    const examined = await cluster.quorate("doctor", "--json");
    expect(examined.stdout).toContain('"stopped-on-request"');
    expect(examined.stdout).toContain(stops[0].by);

    await cluster.must("up", "--yes");
    expect(await cluster.json("plan")).toMatchObject({ stages: [] });
    expect((await cluster.quorate("doctor", "--json")).stdout).not.toContain('"stopped-on-request"');
  });
}

export function lastBackupOf(release: Release): void {
  it("its note of the last backup is read whole, and leads to that location", async () => {
    const cluster = await startedBy(release);
    Object.assign(cluster.env, { XDG_STATE_HOME: cluster.at("state") });
    const { members } = await cluster.json<{ members: { url: string }[] }>("health");
    const live = cluster.at(".quorate/trial/pki/client/live");
    const login = ["--cacert", `${live}/ca.pem`, "--cert", `${live}/root.pem`, "--key", `${live}/root-key.pem`];
    const target = ["--endpoints", members[0]!.url, ...login];
    await cluster.releasedMust("backup", "--no-verify", ...target, "--vault", cluster.at("elsewhere"));

    const clusters = cluster.at("state/quorate/clusters");
    const records = join(clusters, readdirSync(clusters)[0]!);
    const files = readdirSync(records, { recursive: true, encoding: "utf8" });
    const note = files.find((path) => path.endsWith("last-backup.json"))!;
    const stored = JSON.parse(readFileSync(join(records, note), "utf8"));
    expect({ format: 1, ...(await readLastTaken([records])) }).toEqual(stored);
    expect(said(await cluster.quorate("backups", ...target))).toMatch(/--vault\s+\S+\/elsewhere/);
  });
}
