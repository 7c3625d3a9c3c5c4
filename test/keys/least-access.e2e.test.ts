/** Work on a snapshot by an operator who has rights on only some keys, or only one release of etcd. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { quorate } from "../cli/memory-terminal.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";

const version = "3.6.16";
const prefixes = ["/app/", "/club/members/", "/pg/leader"];
let etcd: RealEtcd;

beforeAll(async () => {
  etcd = await realEtcd({ version, tls: false, args: ["--bcrypt-cost=4"] });
  for (const key of ["/app/a", "/club/members/a", "/pg/leader"]) await etcd.etcdctl("put", key, "saved");
  await etcd.etcdctl("snapshot", "save", join(etcd.folder, "a.db"));
  const grants = prefixes.map((prefix) => `role grant-permission app --prefix readwrite ${prefix}`);
  const users = ["user add root:pw", "user add app:pw", "role add app", "user grant-role app app"];
  for (const line of ["del --prefix /", ...users, ...grants, "auth enable"]) await etcd.etcdctl(...line.split(" "));
});
afterAll(() => etcd.remove());

const run = (line: string): ReturnType<typeof quorate> =>
  quorate(line.split(" "), { cwd: etcd.folder, env: { HOME: etcd.folder } });
const intoLive = (flags: string): ReturnType<typeof quorate> =>
  run(`keys restore --yes --snapshot a.db --user app:pw --endpoints ${etcd.members[0]?.clientUrl} ${flags}`);
const valuesBelow = async (prefix: string): Promise<string> =>
  (await etcd.etcdctl("--user=root:pw", "get", "--prefix", prefix, "--print-value-only")).stdout;

test.each(["/app/", "/club/members/"])("rights on %s are enough to restore it", async (prefix) => {
  const { code, err } = await intoLive(`--prefix ${prefix}`);
  expect(code, err).toBe(0);
  expect(await valuesBelow(prefix)).toBe("saved\n");
});

test("a key that may be Patroni's leader is written only with --exact when its scope cannot be read", async () => {
  expect((await intoLive("--prefix /pg/leader")).err).toContain("--exact");
  expect(await valuesBelow("/pg/")).toBe("");
  await intoLive("--prefix /pg/leader --exact");
  expect(await valuesBelow("/pg/")).toBe("saved\n");
});

test("a restored directory, which names no version, is verified with the one release that is given", async () => {
  const release = { sources: ["given"], from: etcdFolder(version) };
  writeFileSync(
    join(etcd.folder, "given.yaml"),
    JSON.stringify({ name: "given", hosts: "local", "allow-single": true, members: { a: "127.0.0.1" }, release }),
  );
  await run("restore --snapshot a.db --to-dir made --initial-cluster a=http://127.0.0.1:2");
  const { code, out, err } = await run("backup verify --snapshot made/a --skip-hash-check -f given.yaml");
  expect(code, err).toBe(0);
  expect(out).toContain(version);
});
