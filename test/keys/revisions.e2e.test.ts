/** Revisions that the cluster and its backups do not share, on a real etcd. The tests build on each other. */
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { ends, etcdctl } from "./operator.ts";

let etcd: RealEtcd;
const valueOf = (key: string): Promise<string> => etcdctl(etcd, `get ${key} --print-value-only`);
const save = (name: string): string => `snapshot save ${join(etcd.folder, name)}`;
const advisedIn = (text: string): string => /--from [\w-]+/.exec(text)?.[0] ?? "";

/** The cluster keeps its ID, and counts the same revisions again. */
async function restoreWithEtcdutl(file: string): Promise<void> {
  for (const member of etcd.members) {
    const { name, dataDir, peerUrl } = member;
    await member.kill();
    rmSync(dataDir, { recursive: true });
    const own = [`--name=${name}`, `--data-dir=${dataDir}`, `--initial-advertise-peer-urls=${peerUrl}`];
    const cluster = [`--initial-cluster=${name}=${peerUrl}`, `--initial-cluster-token=${etcd.token}`];
    const args = ["snapshot", "restore", join(etcd.folder, file), ...own, ...cluster];
    execFileSync(join(etcdFolder(etcd.version), "etcdutl"), args, { stdio: "pipe" });
    member.start();
  }
  await etcd.ready();
}

beforeAll(async () => {
  etcd = await realEtcd({ version: "3.6.16", tls: false });
  await etcdctl(etcd, "put /base 1", save("2.db"), "put /a discarded", "put /gone 1", "put /ghost 1", save("5.db"));
});
afterAll(() => etcd.remove());

test("two live revisions are compared without a backup", async () => {
  expect(await ends(etcd, 2, "keys diff @2 @3")).toContain("+ /a");
});

test("a history names the older backup that has the key", async () => {
  await ends(etcd, 0, "backup");
  await etcdctl(etcd, "del /gone", "put /base 2", "compact --physical 7");
  await ends(etcd, 0, "backup");
  const from = advisedIn(await ends(etcd, 1, "keys history /gone"));
  expect(await ends(etcd, 0, `keys history /gone ${from}`)).toContain("created at revision 4");
});

test("a compacted revision is found in a backup", async () => {
  const from = advisedIn(await ends(etcd, 1, "keys get /a --revision 3"));
  expect(await ends(etcd, 0, `keys get /a --revision 3 ${from}`)).toMatch(/^discarded/);
  expect(await ends(etcd, 2, "keys diff @4 @7")).toContain("- /gone");
  await ends(etcd, 0, "keys restore /gone --revision 4 --yes");
  expect(await valueOf("/gone")).toBe("1");
});

test("after a restore of an older file, a revision is the cluster's own", async () => {
  await restoreWithEtcdutl("2.db");
  await etcdctl(etcd, "put /a good", "put /new 1", "put /a typo");
  expect(await ends(etcd, 0, "keys restore /a --revision 3 --yes")).toContain("does not continue");
  expect(await valueOf("/a")).toBe("good");
  await ends(etcd, 0, "keys diff @4");
});

test("a named backup gives its own revision, with a warning", async () => {
  expect(await ends(etcd, 0, "keys restore /a --revision 3 --from latest --yes")).toContain("does not continue");
  expect(await valueOf("/a")).toBe("discarded");
});

test("a discarded history does not stand in for a compacted revision", async () => {
  await etcdctl(etcd, "put /b 1", ...Array.from({ length: 20 }, () => "put /a last"), "compact --physical 20");
  expect(await ends(etcd, 1, "keys restore /a --revision 7 --yes")).toContain("--from 0002");
  expect(await valueOf("/a")).toBe("last");
});

test("a key that only a discarded history has is not undeleted", async () => {
  expect(await ends(etcd, 1, "keys undelete /ghost --yes")).toContain("does not continue backup 0002");
  expect(await ends(etcd, 1, "keys undelete /ghost --from 2 --yes")).toContain("does not continue");
  expect(await ends(etcd, 1, "keys undelete /ghost --from 5.db --yes")).toContain("does not continue");
  expect(await valueOf("/ghost")).toBe("");
});

test("a live revision gets the TTL of an ended lease from the backup", async () => {
  const [, lease] = (await etcdctl(etcd, "lease grant 9000")).split(" ");
  const { header } = JSON.parse(await etcdctl(etcd, `put /leased 1 --lease ${lease} -w json`));
  await ends(etcd, 0, "backup --accept-break");
  await etcdctl(etcd, `lease revoke ${lease}`);
  await ends(etcd, 0, `keys restore /leased --revision ${header.revision} --yes`);
  expect(await etcdctl(etcd, `lease timetolive ${lease}`)).toContain("TTL(9000s)");
});

test("a cluster that was set back to its backup does not continue the archive", async () => {
  await ends(etcd, 0, "backup");
  const { header } = JSON.parse(await etcdctl(etcd, save("backed-up.db"), "put /c discarded -w json"));
  await etcdctl(etcd, "put /c discarded-too");
  await ends(etcd, 0, "archive --once");
  expect(await ends(etcd, 0, "keys history /c")).toContain("archived");
  await restoreWithEtcdutl("backed-up.db");
  await etcdctl(etcd, "put /c good", "put /e 1", "put /c typo");
  expect(await ends(etcd, 0, "keys history /c")).not.toContain("archived");
  await ends(etcd, 0, `keys restore /c --revision ${header.revision} --yes`);
  expect(await valueOf("/c")).toBe("good");
  const archived = `keys restore /c --revision ${header.revision + 1} --from latest --dry-run`;
  expect(await ends(etcd, 0, archived)).toContain("does not continue");
});
