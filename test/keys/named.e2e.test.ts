/** Exact keys, copies below another prefix, and exports, on a real etcd. The tests build on each other. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { ends, etcdctl } from "./operator.ts";

let etcd: RealEtcd;
const below = (prefix: string): Promise<string> => etcdctl(etcd, `get --prefix ${prefix}`);
const patroni = (n: number): string[] => [
  `put /pg/a/config {"ttl":3${n},"loop_wait":10,"retry_timeout":10}`,
  `put /pg/a/initialize 700000000000000000${n}`,
  `put /pg/a/leader node${n}`,
  'put /pg/a/members/n {"conn_url":"postgres://n/postgres","api_url":"http://n/patroni"}',
];

beforeAll(async () => {
  etcd = await realEtcd({ version: "3.5.30", tls: false, args: ["--bcrypt-cost=4"] });
  await etcdctl(etcd, "put /app/1 old", "put /app/10 old", "put z old", ...patroni(1));
  await ends(etcd, 0, "backup");
  await etcdctl(etcd, "put /app/1 new", "put /app/10 new", "put z new", ...patroni(2));
});
afterAll(() => etcd.remove());

test.each([
  ["/app/1 /app/", 'has no key "/app/"'],
  ["latest --prefix /app/", "either keys or --prefix"],
  ["/app/1 --delete-extra", "not for named keys"],
  ["/app/1 --to-prefix=", "is empty"],
  ["--prefix /app/ --to-prefix / --delete-extra", "would delete the originals"],
])("keys restore %s writes nothing", async (words, why) => {
  expect(await ends(etcd, 1, `keys restore ${words} --yes`)).toContain(why);
  expect(await below("/app/")).toBe("/app/1 new /app/10 new");
});

test("old values are written beside the live ones", async () => {
  await etcdctl(etcd, "put /old/extra 1");
  await ends(etcd, 0, "keys restore --prefix /app/ --to-prefix /old/ --delete-extra --yes");
  await ends(etcd, 0, "keys restore /app/1 --to-prefix /old --yes");
  expect(await below("/old/")).toBe("/old/1 old /old/10 old /old/app/1 old");
  expect(await below("/app/")).toBe("/app/1 new /app/10 new");
});

test("named keys are restored, and longer ones are left alone", async () => {
  await ends(etcd, 0, "keys restore z /app/1 z --from latest --yes");
  expect(await below("/app/")).toBe("/app/1 old /app/10 new");
  expect(await below("z")).toBe("z old");
});

test("Patroni's initialize is restored only by its name, and its leader not even then", async () => {
  await ends(etcd, 0, "keys restore --prefix /pg/a/i --yes");
  expect(await below("/pg/a/i")).toMatch(/02$/);
  await ends(etcd, 0, "keys restore /pg/a/config /pg/a/initialize /pg/a/leader --yes");
  expect(await below("/pg/")).toMatch(/"ttl":31.*01 \/pg\/a\/leader node2/);
});

test("named keys of separate deletions come back, and no others", async () => {
  await etcdctl(etcd, "put /d/1 a", "put /d/10 b", "del --prefix /d/", "put /d/2 c", "del /d/2");
  expect(await ends(etcd, 1, "keys undelete /d/1 /d/typo --yes")).toContain('no key "/d/typo"');
  await ends(etcd, 0, "keys undelete /d/1 /d/2 --yes");
  expect(await below("/d/")).toBe("/d/1 a /d/2 c");
});

test("an export counts its keys, and overwrites no file", async () => {
  expect(await ends(etcd, 0, "export keys --prefix /d/ --out d.jsonl")).toContain("Wrote 2 keys");
  expect(await ends(etcd, 0, "export keys --prefix /typo/ --out t.jsonl")).toMatch(/Wrote 0 keys.*No key begins/);
  expect(await ends(etcd, 1, "export keys --out d.jsonl")).toContain("overwrites none");
});

test("an export's prefix is changed by --to-prefix, and not by an edit of its keys", async () => {
  const text = readFileSync(join(etcd.folder, "d.jsonl"), "utf8");
  writeFileSync(join(etcd.folder, "e.jsonl"), text.replaceAll("/d/", "/e/"));
  expect(await ends(etcd, 1, "import keys e.jsonl --delete-extra --yes")).toContain("e.jsonl, line 2");
  await ends(etcd, 0, "import keys d.jsonl --to-prefix /e/ --delete-extra --yes");
  expect(await below("/d/")).toBe("/d/1 a /d/2 c");
  expect(await below("/e/")).toBe("/e/1 a /e/2 c");
});

test("a user to whom etcd gives no status is told how to read the old value", async () => {
  await etcdctl(etcd, "put /app/1 new", "user add root:pw", "user add app:pw", "role add app");
  await etcdctl(etcd, "user grant-role app app", "role grant-permission app readwrite /app/1", "auth enable");
  for (const source of ["--from latest", "--revision 2"]) {
    const refused = await ends(etcd, 1, `keys restore /app/1 ${source} --user app:pw --yes`);
    const [get = ""] = /keys get KEY --revision \d+( --from [\w-]+)?/.exec(refused) ?? [];
    expect(refused).toContain("put KEY");
    expect(await ends(etcd, 0, `${get.replace("KEY", "/app/1")} --user app:pw`)).toMatch(/^old/);
  }
});
