/** The real cluster of `npm test`. The gate tries the other commands, in life.e2e.test.ts. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { onVersion } from "../support/matrix.ts";
import { LocalOperator } from "./quorate.ts";
import { said } from "../support/ended.ts";

describe.each(onVersion("3.5.30"))("three members of etcd %s on this machine", (version) => {
  const operator = new LocalOperator();
  afterAll(() => operator.leave());

  async function succeeds(...args: string[]) {
    const ended = await operator.quorate(...args);
    expect(ended.code, said(ended)).toBe(0);
    return ended.stdout;
  }

  test("are built, backed up and restored, as etcdctl confirms", async () => {
    await operator.init(version);
    await succeeds("up", "--yes");
    const script = `${await succeeds("export", "etcdctl")}\n"$0" "$@"`;
    const etcdctl = (...args: string[]) =>
      execFileSync("sh", ["-c", script, join(etcdFolder(version), "etcdctl"), ...args], { encoding: "utf8" });
    etcdctl("put", "/shop/price", "saved");
    expect(await succeeds("backup")).toContain("✓ restore-tested");
    etcdctl("put", "/shop/price", "spoilt");
    await succeeds("restore", "--yes");
    expect(etcdctl("get", "/shop/price", "--print-value-only")).toBe("saved\n");
    expect(etcdctl("member", "list").match(/, started,/g)).toHaveLength(3);
  });
});
