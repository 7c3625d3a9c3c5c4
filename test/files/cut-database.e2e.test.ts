/** A database file that has lost only free pages, judged by the etcd that starts on what is restored from it. */
import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { metaIn } from "../../src/adapters/etcd/database/bolt-meta.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { realEtcd } from "../support/real-etcd.ts";

test("is restored with consent", async () => {
  const etcd = await realEtcd({ version: "3.5.30", tls: false });
  onTestFinished(() => etcd.remove());
  const member = etcd.members[0]!;
  // The pages of the large value are the last ones, and free after the compaction. Later writes move to earlier ones.
  const lines = [
    `put large ${"x".repeat(60_000)}`,
    "del large",
    "compact 3 --physical",
    "put a 1",
    "put b 2",
    "put c 3",
  ];
  for (const line of lines) {
    expect((await etcd.etcdctl(...line.split(" "))).code).toBe(0);
    expect((await etcd.etcdctl("snapshot", "save", join(etcd.folder, "whole.db"))).code).toBe(0);
  }
  const before = (await etcd.etcdctl("get", "", "--prefix")).stdout;
  const whole = readFileSync(join(etcd.folder, "whole.db"));
  const { pages, pageBytes } = metaIn(whole);
  writeFileSync(join(etcd.folder, "cut.db"), whole.subarray(0, (pages - 1) * pageBytes));
  await member.kill();

  const run = (line: string) =>
    quorate(line.split(" "), { cwd: etcd.folder, env: { XDG_STATE_HOME: etcd.folder, PATH: etcdFolder("3.5.30") } });
  const restore = `restore --snapshot cut.db --to-dir new --initial-cluster ${member.name}=${member.peerUrl}`;
  expect(await run(restore)).toMatchObject({ code: 1, err: expect.stringContaining("--skip-hash-check") });
  expect(await run("keys get b --snapshot cut.db --skip-hash-check")).toMatchObject({ code: 0, out: "2" });
  expect(await run(`${restore} --skip-hash-check`)).toMatchObject({ code: 0, err: expect.stringContaining("is cut") });
  rmSync(member.dataDir, { recursive: true });
  renameSync(join(etcd.folder, "new", member.name), member.dataDir);
  member.start();
  await etcd.ready();
  expect((await etcd.etcdctl("get", "", "--prefix")).stdout).toBe(before);
  expect((await etcd.etcdctl("put", "large", "x".repeat(60_000))).code).toBe(0);
});
