/** Keys of the v2 API, which etcd's snapshots do not have, go through a backup and a restore. Judged over HTTP. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, onTestFinished, test } from "vitest";
import { ChangingSite } from "../changes/site.ts";
import { said } from "../support/ended.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";
import { flipByte } from "./site.ts";

const timeouts = { "heartbeat-interval": "100ms", "election-timeout": "2s" };
const withV2 = { ...timeouts, "enable-v2": "true" };
const config = '{"Network":"172.30.0.0/16","Backend":{"Type":"vxlan"}}';

async function call(site: ChangingSite, method: string, path: string, form = {}, url = site.urls()[0]) {
  const options = { ...(await site.identity()), method, agent: false };
  const body = await new Promise<string>((resolve, reject) => {
    const asked = request(`${url}/v2/keys${path}`, options, (answer) => resolve(text(answer))).on("error", reject);
    asked.setHeader("content-type", "application/x-www-form-urlencoded").end(new URLSearchParams(form).toString());
  });
  // The time of expiry moves, and members list the root in any order.
  return JSON.parse(body, (key, value) => (key === "expiration" ? undefined : key === "ttl" ? value > 3_000 : value));
}

const everything = (site: ChangingSite, url?: string) => call(site, "GET", "/?recursive=true&sorted=true", {}, url);

/** A cluster with flannel's keys, and an encrypted backup of them. */
async function backedUp(version: string, members: readonly string[]) {
  const site = await ChangingSite.of([version], { version, members, settings: withV2 });
  onTestFinished(() => site.leave());
  const identity = await generateX25519Identity();
  writeFileSync(join(site.folder, "age.key"), identity, { mode: 0o600 });
  const encrypt = { recipients: [await identityToRecipient(identity)], identity: "age.key" };
  site.write({ more: `allow-single: true\nbackup: ${JSON.stringify({ to: ["vault"], encrypt })}\n` });
  await site.up();
  await site.put("v3/key");
  await call(site, "PUT", "/kubernetes/network/config", { value: config });
  await call(site, "PUT", "/kubernetes/network/subnets/172.30.80.0-21", { value: "10.0.0.1 ✓", ttl: 3_600 });
  await call(site, "PUT", "/empty-directory", { dir: true, ttl: 3_600 });
  await call(site, "PUT", "/constructor", { value: "" });
  const saved = await everything(site);
  expect(saved.node.nodes).toHaveLength(3);
  expect((await site.must("backup")).stdout).toMatch(/with the keys of the v2 API.*restore-tested from/s);
  await call(site, "DELETE", "/kubernetes?recursive=true");
  return { site, saved };
}

test("three members have the keys after a restore that was killed and continued", { timeout: 300_000 }, async () => {
  const { site, saved } = await backedUp("3.5.30", ["m0", "m1", "m2"]);
  const state = join(site.folder, ".quorate", "trial", "members", "m0", "state");
  for (let boundary = 8; !readdirSync(state).includes("restore.json"); boundary += 6)
    expect((await site.killedAt(boundary, "restore", "--yes")).code).toBe(255);
  expect((await site.must("restore", "--yes")).stdout).toContain("Continue to restore");
  for (const url of site.urls()) expect(await everything(site, url)).toEqual(saved);
  expect(await site.keys("v3/")).toEqual(["v3/key"]);

  // A client that watches from before the restore is told to read again, and new keys still expire.
  expect(await call(site, "GET", "/?wait=true&recursive=true&waitIndex=20")).toMatchObject({ errorCode: 401 });
  await call(site, "PUT", "/short", { value: "", ttl: 1 });
  await until(async () => (await call(site, "GET", "/short")).errorCode === 100);
});

test("a cluster without the v2 API is restored only with --drop-v2", { timeout: 300_000 }, async () => {
  const { site, saved } = await backedUp("3.4.23", ["m0"]);
  site.write({ settings: timeouts });
  expect(said(await site.quorate("restore", "--yes")).replaceAll(/\s+/g, " ")).toMatch(/^exit 1 .*v2 API.*--drop-v2/);
  expect((await site.must("restore", "--dry-run", "--drop-v2")).stdout).toContain("which are left out");

  site.write({ settings: withV2 });
  await site.must("restore", "--yes");
  expect(await everything(site)).toEqual(saved);

  const vault = join(site.folder, "vault");
  const part = readdirSync(vault, { recursive: true, encoding: "utf8" }).find((name) => name.includes("v2-keys")) ?? "";
  expect(readFileSync(join(vault, part), "latin1")).toMatch(/^age-encryption/);
  flipByte(join(vault, part));
  expect(said(await site.quorate("backup", "verify"))).toContain("E_BACKUP_DAMAGED");
  // etcd 3.4 now runs on pages that quorate has written.
  expect((await site.must("backup")).stdout).toMatch(/with the keys of the v2 API.*restore-tested from/s);
});

test.each(["3.4.23", "3.5.30"])(
  "--to-dir gives the keys to members of %s with two peer URLs",
  { timeout: 300_000 },
  async (version) => {
    const { site } = await backedUp(version, ["m0"]);
    // etcd sorts a member's URLs for its ID, so these come in the other order.
    const urls = (await freePorts(6)).map((port) => `http://127.0.0.1:${port}`).toReversed();
    const members = ["a", "b"].map((name) => ({ name, client: urls.pop(), peers: urls.splice(0, 2) }));
    const cluster = members.flatMap(({ name, peers }) => peers.map((url) => `${name}=${url}`));
    await site.must("restore", "--to-dir", "out", "--initial-cluster", cluster.join());
    for (const { name, client, peers } of members) {
      const flags = [
        `--name=${name}`,
        `--data-dir=${join(site.folder, "out", name)}`,
        "--enable-v2",
        `--listen-peer-urls=${peers.join()}`,
        `--listen-client-urls=${client}`,
        `--advertise-client-urls=${client}`,
      ];
      const etcd = spawn(join(etcdFolder(version), "etcd"), flags, { stdio: "ignore" });
      const exited = once(etcd, "exit");
      onTestFinished(async () => {
        etcd.kill("SIGKILL");
        await exited;
      });
    }
    const read = (url: string) =>
      fetch(url).then(
        (answer) => answer.text(),
        () => "",
      );
    for (const { client } of members) {
      await until(async () =>
        (await read(`${client}/v2/keys/kubernetes/network/config?quorum=true`)).includes("vxlan"),
      );
      const listed = await read(`${client}/v2/members`);
      for (const url of members.flatMap(({ peers }) => peers)) expect(listed).toContain(url);
    }
  },
);
