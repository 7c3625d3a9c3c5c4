import { execFileSync } from "node:child_process";
import { closeSync, openSync, readdirSync, readFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { until } from "../support/until.ts";
import { LocalOperator } from "./quorate.ts";
import { said, type Ended } from "../support/ended.ts";

/** Failures that quorate did not cause: the error names the cause, and the suggested command repairs the member. */
describe("a broken member", () => {
  const operator = new LocalOperator();
  const member = join(operator.folder, ".quorate", "trial", "members", "etcd-1");

  beforeAll(async () => {
    await operator.init();
    const ended = await operator.quorate("up", "--yes");
    expect(ended.code, said(ended)).toBe(0);
  });
  afterAll(() => operator.leave());

  async function expectRepaired(ended: Ended): Promise<void> {
    expect(ended.code, said(ended)).toBe(0);
    const plan = await operator.quorate("plan");
    expect([plan.code, plan.stdout], said(plan)).toEqual([0, "Nothing to do: trial is as the file says.\n"]);
  }

  test("with a damaged write-ahead log is rebuilt from the data of the others", async () => {
    const [pid = ""] = readFileSync(join(member, "state", "etcd.pid"), "utf8").split(" ");
    process.kill(Number(pid), "SIGKILL");
    damage(join(member, "data", "member", "wal"));
    const ended = await operator.quorate("up", "--yes");
    expect(ended.code).toBe(1);
    expect(ended.stderr).toMatch(/its data is damaged[^]*`quorate rebuild etcd-1`/);
    await expectRepaired(await operator.quorate("rebuild", "etcd-1", "--yes"));
  });

  test("that was removed with etcdctl joins again", async () => {
    const { stdout } = await operator.quorate("export", "etcdctl");
    // A member that gets the request for its own removal may end before it answers, so the list decides.
    const remove = [
      'id=$("$0" member list | grep etcd-1 | cut -d, -f1); "$0" member remove $id',
      'list=$("$0" member list) && ! echo "$list" | grep etcd-1',
    ].join("\n");
    // etcd refuses to remove a member for some seconds after the last one has joined.
    await until(() => {
      try {
        execFileSync("sh", ["-c", `${stdout}\n${remove}`, join(etcdFolder("3.5.30"), "etcdctl")], { stdio: "ignore" });
        return true;
      } catch {
        return false;
      }
    }, 30_000);
    await until(async () => (await operator.quorate("health")).code === 1, 30_000);
    const plan = await operator.quorate("plan");
    expect(`${plan.stdout}${plan.stderr}`).toMatch(
      /the cluster has removed etcd-1[^]*`quorate up --move-aside etcd-1`/,
    );
    await expectRepaired(await operator.quorate("up", "--yes", "--move-aside", "etcd-1"));
  });
});

/** Overwrites 16 bytes in the middle of the written part, as a failing disk could. */
function damage(folder: string): void {
  const path = join(folder, readdirSync(folder).find((name) => name.endsWith(".wal")) ?? "");
  const written = readFileSync(path).findLastIndex((byte) => byte !== 0);
  const file = openSync(path, "r+");
  writeSync(file, Buffer.alloc(16, 0xa5), 0, 16, Math.floor(written / 2));
  closeSync(file);
}
