/** `restore --snapshot` of what people have after a disaster. */
import { execFileSync } from "node:child_process";
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { LocalOperator } from "../cli/quorate.ts";
import { said } from "../support/ended.ts";
import { realEtcd } from "../support/real-etcd.ts";

test("restores the tar.gz of a data folder, and names the write that only its log has", async () => {
  const etcd = await realEtcd({ version: "3.5.30", tls: false });
  const operator = new LocalOperator();
  onTestFinished(() => etcd.remove());
  onTestFinished(() => operator.leave());
  const member = etcd.members[0]!;
  const [db, earlier] = [join(member.dataDir, "member/snap/db"), join(operator.folder, "earlier")];
  await etcd.etcdctl("put", "kept", "yes");
  await member.stop();
  copyFileSync(db, earlier);
  member.start();
  await etcd.ready();
  await etcd.etcdctl("put", "later", "yes");
  await member.stop();
  copyFileSync(earlier, db);
  execFileSync("tar", ["czf", join(operator.folder, "data"), "-C", member.dataDir, "."]);

  await operator.init();
  const refused = await operator.quorate("restore", "--snapshot", "data", "--yes");
  expect(refused.code, said(refused)).toBe(1);
  expect(said(refused)).toContain("--skip-hash-check");
  const restored = await operator.quorate("restore", "--snapshot", "data", "--skip-hash-check", "--yes");
  expect(restored.code, said(restored)).toBe(0);
  expect(said(restored).replace(/\s+/g, " ")).toMatch(/the log has 1 write beyond the database.*"later"/);
  expect(said(restored)).toContain("revision 2, 1 key");
});
