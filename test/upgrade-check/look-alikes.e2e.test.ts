/** These look like obstacles, and are none. The judge is the rolling upgrade by hand. */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { HandCluster, type Start } from "./by-hand.ts";
import { check, restartWith } from "./operator.ts";

interface LookAlike extends Start {
  readonly title: string;
  readonly to: string;
  readonly warnings?: readonly string[];
  stage?(cluster: HandCluster): Promise<unknown>;
}

const from35 = { version: "3.5.35", to: "3.6.16" };
const withV2 = { ...from35, flags: { "enable-v2": "true" } };
const freshLog = { "enable-v2": undefined, "snapshot-count": "1" };

const lookAlikes: readonly LookAlike[] = [
  {
    title: "a v2 key and a v2 user that were deleted before the last snapshot",
    ...withV2,
    async stage(cluster) {
      await cluster.v2("PUT", "keys/old", "value=1");
      await cluster.v2("PUT", "auth/users/alice", '{"user":"alice","password":"secret"}');
      await cluster.v2("DELETE", "keys/old");
      await cluster.v2("DELETE", "auth/users/alice");
      await restartWith(cluster, freshLog);
    },
  },
  {
    title: "a v2 key under write-only-skip-check",
    ...withV2,
    warnings: ["v2-dropped"],
    async stage(cluster) {
      await cluster.v2("PUT", "keys/old", "value=1");
      await restartWith(cluster, { ...freshLog, "v2-deprecation": "write-only-skip-check" });
    },
  },
  {
    title: "a v2 key on the way from 3.4 to 3.5",
    ...withV2,
    version: "3.4.23",
    to: "3.5.35",
    async stage(cluster) {
      await cluster.v2("PUT", "keys/old", "value=1");
      await cluster.insist("put", "a", "1");
    },
  },
  { title: "variables of flags that are gone", ...from35, variables: { ETCD_PROXY: "off", ETCD_ENABLE_V2: "false" } },
  {
    title: "an experimental flag on the way to 3.6",
    ...from35,
    flags: { "experimental-initial-corrupt-check": "true" },
  },
  {
    title: "an experimental variable on the way to 3.7",
    version: "3.6.16",
    to: "3.7.3",
    variables: { ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK: "true" },
    warnings: ["setting-ignored"],
  },
  {
    title: "lines of a configuration file that 3.6 does not know",
    ...from35,
    async stage(cluster) {
      const file = join(cluster.folder, "etcd.yaml");
      const own = Object.entries(cluster.first.flags).map(([name, value]) => `${name}: ${value}`);
      writeFileSync(file, [...own, "enable-v2: false", "proxy: 'off'", "enable-pprof: yes", "cors:"].join("\n"));
      await restartWith(cluster, { "config-file": file });
    },
  },
  {
    title: "a member that was removed, and a real learner",
    ...from35,
    size: 3,
    async stage(cluster) {
      const id = (await cluster.memberList()).find((line) => line.includes(" m3,"))?.split(",")[0] ?? "";
      await cluster.insist("member", "remove", id);
      await cluster.members.pop()?.stop("SIGKILL");
      rmSync(join(cluster.folder, "m3"), { recursive: true });
      await cluster.addLearner();
    },
  },
];

test.each(lookAlikes)("$title: ready, and the upgrade works", async (lookAlike) => {
  const cluster = await HandCluster.start(lookAlike);
  await lookAlike.stage?.(cluster);
  const { code, warnings, members, stdout } = await check(cluster, lookAlike.to);
  expect([code, warnings.map(({ id }) => id)], stdout).toEqual([0, lookAlike.warnings ?? []]);
  expect(members.map(({ trial }) => trial)).toEqual(cluster.members.map(() => "started"));
  expect(await cluster.upgrade(lookAlike.to)).toBeUndefined();
});
