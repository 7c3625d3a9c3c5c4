/** Real members log their Raft streams, so quorate needs no timer for their connections, unless the log is silent. */
import { readFile, writeFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { peersDialledBothWays } from "../../src/engine/observe/peer-streams.ts";
import { onVersion } from "../support/matrix.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const timer = /the log of etcd-host\d does not show all its connections; watching them for \d+ s/;

describe.each(onVersion("3.7.3"))("the connections of etcd %s", (version) => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    lab = await createLab();
    operator = await Operator.of(lab, { version });
  });
  afterAll(() => lab.destroy());

  test("are in the journal of each member after the first start", async () => {
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    const members = (await operator.etcdctl(["member", "list"])).stdout.trim().split("\n");
    for (const host of lab.hosts) {
      const others = members.filter((line) => !line.includes(host.name)).map((line) => line.split(",")[0] ?? "");
      const log = await host.must("journalctl --quiet -o cat -u etcd");
      expect(peersDialledBothWays(log.split("\n")).sort()).toEqual(others.sort());
    }
  });

  test("are watched with a timer, which is reported, when the members log only warnings", async () => {
    const file = await readFile(operator.file, "utf8");
    const quiet = `etcd: { version: ${version}, settings: { log-level: warn } }`;
    await writeFile(operator.file, file.replace(/^etcd: .*$/m, quiet));
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    expect(up.stdout).toMatch(timer);
  });
});
