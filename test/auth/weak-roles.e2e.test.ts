/** The faults by which quorate calls a version's roles weak: real etcd has each, and the patch that mends it has not. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { hazardsOf } from "../../src/base/versions/hazards.ts";
import { hasWeakRoles } from "../../src/base/versions/weak-roles.ts";
import { everyVersion, needNewestEtcd, newestVersions } from "../support/etcd-binaries.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { readsByGateway, readsOnward, watchesOnward, type Holder } from "./past-roles.ts";

needNewestEtcd();

const own = "/kubernetes/network/config";
const secret = { key: "/registry/secrets/default/token", value: "not-for-flannel" };

/** The test's own certificate is root's, and flannel may use only its prefix. */
async function withRoles(version: string): Promise<RealEtcd> {
  const etcd = await realEtcd({ version, args: ["--quota-backend-bytes=200000"] });
  onTestFinished(() => etcd.remove());
  const commands = [
    `put ${own} {}`,
    `put ${secret.key} ${secret.value}`,
    "role add root",
    "role add flannel",
    "role grant-permission flannel --prefix readwrite /kubernetes/network/",
    ...["root", "client", "flannel"].map((user) => `user add ${user} --no-password`),
    ...["root root", "client root", "flannel flannel"].map((pair) => `user grant-role ${pair}`),
    "auth enable",
  ];
  for (const command of commands) expect(await etcd.etcdctl(...command.split(" "))).toMatchObject({ code: 0 });
  return etcd;
}

/** @returns the IDs of the faults that flannel's key meets */
async function faultsSeenOn(version: string): Promise<string[]> {
  const etcd = await withRoles(version);
  const { cert, key, certFile, keyFile } = etcd.authority!.issue("flannel");
  const holder: Holder = { url: etcd.members[0]!.clientUrl, ca: etcd.tls!.ca, cert, key };
  const asFlannel = (...args: string[]) => etcd.etcdctl(`--cert=${certFile}`, `--key=${keyFile}`, ...args);
  expect((await asFlannel("get", secret.key)).stderr).toContain("permission denied");
  expect(await readsOnward(holder, own, own)).toBe(true);
  const seen = [
    (await watchesOnward(holder, own, secret.value)) && "watch-too-wide",
    (await readsOnward(holder, own, secret.value)) && "read-too-wide",
  ];
  while ((await etcd.etcdctl("put", "/filler", "x".repeat(100_000))).code === 0);
  await expect.poll(async () => (await etcd.etcdctl("alarm", "list")).stdout, { timeout: 30_000 }).toContain("NOSPACE");
  const deleted = await asFlannel("del", secret.key, "--prev-kv");
  if (deleted.code !== 0) expect(deleted.stderr).toContain("permission denied");
  return [...seen, deleted.stdout.includes(secret.value) && "alarm-drops-roles"].filter((id) => id !== false);
}

/** The cells of SECURITY.md's table of these faults, by the version in a column's head. */
function documentedFor(version: string): string[] {
  const page = readFileSync(new URL("../../SECURITY.md", import.meta.url), "utf8");
  const table = page.slice(page.indexOf("| fault |")).split("\n\n")[0]!;
  const [head = [], , ...rows] = table.split("\n").map((line) => line.slice(2, -2).split(" | "));
  const column = head.findIndex((cell) => cell.split(", ").includes(version));
  expect(column, `the column of ${version}`).toBeGreaterThan(0);
  return rows.filter((row) => row[column] === "yes").map(([first = ""]) => /`(.*?)`/.exec(first)?.[1] ?? "");
}

describe.each([...everyVersion, ...newestVersions])("etcd %s", (version) => {
  test("has the faults that quorate knows and that SECURITY.md names, and no other of them", async () => {
    const seen = (await faultsSeenOn(version)).toSorted();
    const known = hazardsOf({ trigger: "run", running: [version] }).filter(({ breaksRoles }) => breaksRoles);
    expect(seen).toEqual(known.map(({ id }) => id).toSorted());
    expect(hasWeakRoles(version)).toBe(seen.length > 0);
    expect(documentedFor(version).toSorted()).toEqual(seen);
  });
});

test.each(newestVersions)("on %s, the gateway lends a client the rights of the member's name", async (version) => {
  const etcd = await withRoles(version);
  const files = "-CA test-ca.crt -CAkey test-ca.key -keyout nameless.key -out nameless.crt";
  const request = `req -x509 -subj /O=clients -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes ${files}`;
  execFileSync("openssl", request.split(" "), { cwd: etcd.folder, stdio: "pipe" });
  const read = (name: string): string => readFileSync(join(etcd.folder, name), "utf8");
  const pair = { cert: read("nameless.crt"), key: read("nameless.key") };
  const holder: Holder = { url: etcd.members[0]!.clientUrl, ca: etcd.tls!.ca, ...pair };
  expect(await readsByGateway(holder, secret.key, secret.value)).toBe(false);
  await etcd.etcdctl("user", "add", "member", "--no-password");
  await etcd.etcdctl("user", "grant-role", "member", "root");
  expect(await readsByGateway(holder, secret.key, secret.value)).toBe(true);
});
