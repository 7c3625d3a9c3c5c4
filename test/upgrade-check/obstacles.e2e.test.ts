/** Each obstacle is made on real etcd. The judge is the rolling upgrade by hand, before and after the printed remedy. */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { freePorts } from "../support/free-ports.ts";
import { needProgram } from "../support/programs.ts";
import { HandCluster, type Start } from "./by-hand.ts";
import { check, follow, restartWith } from "./operator.ts";

needProgram("curl");

interface Obstacle extends Start {
  readonly title: string;
  readonly to: string;
  readonly ids: readonly string[];
  readonly names?: string;
  /** This roll comes through: the harm is rare, or shows only later. */
  readonly isOnlyRisk?: true;
  stage?(cluster: HandCluster): Promise<unknown>;
  afterRemedy?(cluster: HandCluster): void;
}

const from35 = { version: "3.5.35", to: "3.6.16" };
const withV2 = { ...from35, flags: { "enable-v2": "true" } };
const withoutV2 = { "enable-v2": undefined };

async function restoredBy34(cluster: HandCluster) {
  const { data, flags } = cluster.first;
  const file = join(cluster.folder, "saved.db");
  await cluster.insist("put", "a", "1");
  await cluster.insist("snapshot", "save", file);
  await cluster.stop();
  rmSync(data, { recursive: true });
  const same = ["name", "data-dir", "initial-cluster", "initial-advertise-peer-urls"].map(
    (one) => `--${one}=${flags[one]}`,
  );
  await cluster.insist("snapshot", "restore", file, "--initial-cluster-token=other", ...same);
  await cluster.startAll();
  await cluster.insist("put", "b", "2");
  expect(await cluster.upgrade("3.5.16")).toBeUndefined();
}

const obstacles: readonly Obstacle[] = [
  { title: "a patch below 3.5.32", version: "3.5.30", to: "3.6.16", ids: ["gate-3.6"], isOnlyRisk: true },
  {
    title: "a v2 key that is only in the WAL of three members",
    ...withV2,
    size: 3,
    ids: ["v2-content"],
    names: "/network/config",
    async stage(cluster) {
      await cluster.v2("PUT", "keys/network/config", "value=10.1.0.0");
      await restartWith(cluster, withoutV2);
    },
    afterRemedy: ({ folder }) => expect(readFileSync(join(folder, "v2-keys.json"), "utf8")).toContain("10.1.0.0"),
  },
  {
    title: "an empty v2 directory in a Raft snapshot",
    ...withV2,
    ids: ["v2-content"],
    names: "/left over",
    async stage(cluster) {
      await cluster.v2("PUT", "keys/left%20over/key", "value=1");
      await cluster.v2("DELETE", "keys/left%20over/key");
      await restartWith(cluster, { ...withoutV2, "snapshot-count": "1" });
    },
  },
  {
    title: "a v2 user",
    ...withV2,
    ids: ["v2-content"],
    names: "the user alice",
    async stage(cluster) {
      await cluster.v2("PUT", "auth/users/alice", '{"user":"alice","password":"secret"}');
      await restartWith(cluster, { ...withoutV2, "snapshot-count": "1" });
    },
  },
  {
    title: "a health check from when the v2 API was on",
    ...withV2,
    ids: ["v2-requests"],
    async stage(cluster) {
      await fetch(`${cluster.first.url}/health`);
      await restartWith(cluster, withoutV2);
    },
  },
  { title: "--enable-v2", ...withV2, ids: ["v2-api"] },
  {
    title: "a client of the v2 API, which a variable turns on",
    ...from35,
    variables: { ETCD_ENABLE_V2: "true" },
    ids: ["v2-clients", "v2-content"],
    stage: (cluster) => cluster.v2("PUT", "keys/service/leader", "value=db1"),
  },
  { title: "--proxy=off", ...from35, flags: { proxy: "off" }, ids: ["setting-refused"], names: "--proxy=off" },
  { title: "a value that 3.6 refuses", ...from35, flags: { "v2-deprecation": "not-yet" }, ids: ["setting-refused"] },
  {
    title: "a feature gate that 3.5 ignores and 3.6 does not have",
    ...from35,
    variables: { ETCD_FEATURE_GATES: "FastLeaseKeepAlive=true" },
    ids: ["setting-refused"],
  },
  {
    title: "a zombie that a restore with 3.4 has left",
    version: "3.4.23",
    to: "3.6.16",
    ids: ["gate-3.6", "stored-members"],
    names: "removed long ago",
    stage: restoredBy34,
  },
  {
    title: "two learners that 3.5.16 has promoted",
    version: "3.5.16",
    to: "3.6.16",
    ids: ["gate-3.6", "stored-members"],
    names: "a learner in the v3 store",
    async stage(cluster) {
      for (let count = 0; count < 2; count += 1) await cluster.insist("member", "promote", await cluster.addLearner());
    },
  },
  {
    title: "the two experimental flags that kubeadm used to write",
    version: "3.6.16",
    to: "3.7.3",
    flags: { "experimental-initial-corrupt-check": "true", "experimental-watch-progress-notify-interval": "5s" },
    ids: ["setting-refused"],
    afterRemedy: ({ first }) =>
      expect(first.flags).toMatchObject({
        "feature-gates": "InitialCorruptCheck=true",
        "watch-progress-notify-interval": "5s",
      }),
  },
  {
    title: "entries of 3.5 that 3.7.3 would replay",
    version: "3.5.35",
    to: "3.7.3",
    ids: ["old-log-entries-3.7"],
    stage: async (cluster) => expect(await cluster.upgrade("3.6.16")).toBeUndefined(),
  },
  {
    title: "a member that was added and has never started",
    ...from35,
    ids: ["member-unstarted"],
    isOnlyRisk: true,
    stage: (cluster) => cluster.insist("member", "add", "late", "--learner", "--peer-urls=http://127.0.0.1:1"),
  },
  {
    title: "a 3.4 that nobody has written to",
    version: "3.4.23",
    to: "3.5.35",
    ids: ["never-written-on-3.4"],
    isOnlyRisk: true,
  },
  {
    title: "the old logger of 3.4, in a variable",
    version: "3.4.23",
    to: "3.5.35",
    variables: { ETCD_LOGGER: "capnslog" },
    flags: { debug: "true" },
    ids: ["setting-refused"],
    stage: (cluster) => cluster.insist("put", "a", "1"),
  },
];

test.each(obstacles)("$title blocks the upgrade, until its remedy is followed", async (obstacle) => {
  const cluster = await HandCluster.start(obstacle);
  await obstacle.stage?.(cluster);
  const blocked = await check(cluster, obstacle.to);
  expect([blocked.code, blocked.obstacles.map(({ id }) => id)], blocked.stdout).toEqual([3, obstacle.ids]);
  expect(blocked.obstacles.map(({ what }) => what).join()).toContain(obstacle.names ?? "");
  expect((await cluster.tryUpgrade(obstacle.to)) === undefined).toBe(obstacle.isOnlyRisk === true);

  await follow(cluster, blocked);
  obstacle.afterRemedy?.(cluster);
  const ready = await check(cluster, obstacle.to);
  expect([ready.code, ready.verdict], ready.stdout).toEqual([0, "ready"]);
  expect(await cluster.upgrade(obstacle.to)).toBeUndefined();
});

test("the trial finds what no rule knows: both spellings of a setting, of which 3.5 ignores one", async () => {
  const cluster = await HandCluster.start({
    version: "3.5.35",
    flags: { "experimental-corrupt-check-time": "1h" },
    variables: { ETCD_CORRUPT_CHECK_TIME: "1h" },
  });
  const { code, obstacles: found, stdout } = await check(cluster, "3.6.16");
  expect([code, found.map(({ id }) => id)], stdout).toEqual([3, ["trial-failed"]]);
  expect(found[0]?.what).toContain("cannot set --experimental-corrupt-check-time and --corrupt-check-time");
  expect(await cluster.upgrade("3.6.16")).toContain("cannot set");
});

test("the steps for a v2 key use the port for HTTP, where that is not the client port", async () => {
  const [port] = await freePorts(1);
  const flags = { "enable-v2": "true", "listen-client-http-urls": `http://127.0.0.1:${port}` };
  const cluster = await HandCluster.start({ ...from35, flags });
  await cluster.v2("PUT", "keys/old", "value=1");
  await follow(cluster, await check(cluster, from35.to));
  expect(await cluster.upgrade(from35.to)).toBeUndefined();
});
