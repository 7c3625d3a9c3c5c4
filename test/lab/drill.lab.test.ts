/** Drills on hosts with systemd. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { until } from "../support/until.ts";
import { leadBy, nothingToDo } from "./change.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

describe("a drill on hosts", () => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    lab = await createLab();
    operator = await Operator.of(lab);
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
  });
  afterAll(() => lab.destroy());

  const [name, consent] = ["etcd-host1", ["--yes", "--name", "lab"]] as const;
  const shown = async (property: string): Promise<string> =>
    (await lab.host(name).must(`systemctl show --value --property=${property} etcd`)).trim();

  test("kills the leader with SIGKILL, and leaves no trace that looks like a crash loop", async () => {
    await leadBy(operator, name);
    const ended = await operator.quorate(["drill", "kill-leader", ...consent]);
    expect([ended.code, ended.stdout], said(ended)).toEqual([0, expect.stringContaining("Drill passed")]);
    expect(await lab.host(name).must("journalctl --unit etcd --grep 9/KILL")).toContain("code=killed");
    expect(await shown("NRestarts")).toBe("0");
    expect((await operator.etcdctl(["get", "", "--prefix"])).stdout).toBe("");
    await nothingToDo(operator);
  });

  test("brings back a member that systemd does not restart, although quorate is killed", async () => {
    const folder = "/run/systemd/system/etcd.service.d";
    const dropIn = `mkdir -p ${folder}; printf '[Service]\\nRestart=no\\n' >${folder}/no.conf; systemctl daemon-reload`;
    await lab.host(name).must(dropIn);
    await leadBy(operator, "etcd-host0");
    const child = operator.start(["drill", "--member", name, ...consent]);
    await until(async () => (await shown("ActiveState")) === "failed", 120_000).finally(() => child.kill("SIGKILL"));
    expect(await shown("MainPID")).toBe("0");
    await until(async () => (await operator.quorate(["health"])).code === 0, 120_000);
    expect(await shown("ActiveState")).toBe("active");
  });
});
