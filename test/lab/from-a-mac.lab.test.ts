/** The tutorial's hosts from an imitated Mac. */
import { symlink } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { thisArch } from "../../src/adapters/release/arch.ts";
import { createLab, type Lab } from "./lab.ts";
import { quorateLikeOnMac } from "./like-a-mac.ts";
import { healthLine, Operator } from "./operator.ts";
import { type Ended, said } from "../support/ended.ts";

let lab: Lab;
let operator: Operator;

beforeAll(async () => {
  lab = await createLab();
  const archives = join(lab.folder, `etcd-v3.5.30-linux-${thisArch()}`);
  operator = await Operator.of(lab, { archives });
  await symlink(operator.etcd, archives);
});
afterAll(() => lab.destroy());

function run(args: readonly string[]): Promise<Ended> {
  const env = { ...operator.env, PATH: `${operator.etcd}:${process.env["PATH"]}` };
  return quorateLikeOnMac(lab, args, { cwd: operator.folder, env, timeout: 300_000 });
}

async function quorate(...args: string[]): Promise<string> {
  const ended = await run(args);
  expect(ended.code, said(ended)).toBe(0);
  return ended.stdout;
}

const value = async (): Promise<string> => (await operator.etcdctl(["get", "/a", "--print-value-only"])).stdout.trim();

test("up forms the cluster", { tags: ["promise/macos"] }, async () => {
  expect(await quorate("up", "--yes")).toMatch(healthLine("10.66.3.86"));
});

test("a backup is restore-tested", { tags: ["promise/macos"] }, async () => {
  await operator.etcdctl(["put", "/a", "saved"]);
  await quorate("backup");
  expect(await quorate("backups", "--json")).toMatch(/"provenAt": ?"/);
});

test("a restore brings the saved value back", async () => {
  await operator.etcdctl(["put", "/a", "later"]);
  expect(await value()).toBe("later");
  await quorate("restore", "--yes");
  expect(await value()).toBe("saved");
});

test("doctor --ssh reads as much of the hosts as it does from Linux", async () => {
  const hosts = lab.hosts.flatMap(({ address }) => ["--ssh", `root@${address}`]);
  const ended = await run(["doctor", "--json", ...hosts]);
  const { diagnosis } = JSON.parse(ended.stdout);
  const { notSeen } = JSON.parse((await operator.quorate(["doctor", "--json", ...hosts])).stdout).diagnosis;
  expect(diagnosis, said(ended)).toMatchObject({ state: "no-findings", platform: "systemd", notSeen });
});
