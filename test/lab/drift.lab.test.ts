import { readFile, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { LabHost } from "./host.ts";
import { createLab, type Lab } from "./lab.ts";
import { healthLine, Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

describe("`up` on a running cluster", () => {
  let lab: Lab;
  let operator: Operator;
  const pids = (): Promise<string[]> =>
    Promise.all(lab.hosts.map((host) => host.must("systemctl show --value -p MainPID etcd")));
  /** Expects that the plan shows the drift, `up` repairs it, and the next plan is empty. */
  const repairs = async (shows: RegExp): Promise<void> => {
    const plan = await operator.quorate(["plan"]);
    expect(plan.code, said(plan)).toBe(2);
    expect(plan.stdout).toMatch(shows);
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    for (const host of lab.hosts) expect(up.stdout).toMatch(healthLine(host.address));
    const after = await operator.quorate(["plan"]);
    expect(after.code, said(after)).toBe(0);
  };
  beforeAll(async () => {
    lab = await createLab();
    operator = await Operator.of(lab);
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
  });
  afterAll(async () => {
    await lab.destroy();
  });

  test("restores an edited unit without a restart", async () => {
    const before = await pids();
    await lab
      .host("etcd-host0")
      .must("echo '# edited by hand' >> /etc/systemd/system/etcd.service && systemctl daemon-reload");
    await repairs(/etcd-host0/);
    expect(await pids()).toEqual(before);
    expect(await lab.host("etcd-host0").must("cat /etc/systemd/system/etcd.service")).not.toContain("edited by hand");
  });

  test("enables a disabled unit", async () => {
    await lab.host("etcd-host1").must("systemctl disable etcd");
    await repairs(/etcd-host1/);
    expect((await lab.host("etcd-host1").must("systemctl is-enabled etcd")).trim()).toBe("enabled");
  });

  test("replaces a deleted certificate without a restart", async () => {
    const before = await pids();
    await lab.host("etcd-host2").must("rm $(find /etc/etcd -name server.pem)");
    await repairs(/etcd-host2/);
    expect(await pids()).toEqual(before);
    await lab.host("etcd-host2").must("test -s $(find /etc/etcd -name server.pem | head -n 1)");
  });

  test("starts a stopped member", async () => {
    const before = await pids();
    await lab.host("etcd-host0").must("systemctl stop etcd");
    await repairs(/etcd-host0/);
    const after = await pids();
    expect(after[0]).not.toBe(before[0]);
    expect(after.slice(1)).toEqual(before.slice(1));
  });

  test("starts a member at once that waits for systemd's next automatic restart", async () => {
    const host = lab.host("etcd-host0");
    const folder = "/run/systemd/system/etcd.service.d";
    await host.must(
      `mkdir -p ${folder}; printf '[Service]\\nRestartSec=45\\n' >${folder}/slow.conf; systemctl daemon-reload`,
    );
    await host.must(
      "systemctl kill --signal=KILL etcd; until systemctl show -p SubState etcd | grep auto-; do sleep 0.1; done",
    );
    await repairs(/etcd-host0/);
    await host.must(`rm -r ${folder}; systemctl daemon-reload`);
  });

  test("restores a changed binary", async () => {
    await lab.host("etcd-host1").must("f=$(find /opt/etcd -name etcdctl -type f); printf x >> $f");
    await repairs(/etcd-host1/);
  });

  test("restarts each member once, one at a time, for a setting that needs a restart", async () => {
    const before = await pids();
    const starts = await Promise.all(lab.hosts.map(startsOf));
    operator = await Operator.of(lab, { folder: operator.folder, more: "service: { open-files: 8000 }" });
    // The order is not fixed, because the leader comes last.
    await repairs(/^(?=[^]*restart etcd-host0)(?=[^]*restart etcd-host1)(?=[^]*restart etcd-host2)/);
    const after = await pids();
    for (const [index, pid] of after.entries()) {
      expect(pid).not.toBe(before[index]);
      expect(await lab.hosts[index]!.must(`cat /proc/${pid.trim()}/limits`)).toMatch(/^Max open files +8000 /m);
    }
    expect((await Promise.all(lab.hosts.map(startsOf))).map((count, index) => count - starts[index]!)).toEqual([
      1, 1, 1,
    ]);
    const downtimes = (await Promise.all(lab.hosts.map(lastDowntime))).sort(([one], [other]) => one - other);
    for (const [index, [stopped]] of downtimes.slice(1).entries())
      expect(stopped).toBeGreaterThan(downtimes[index]![1]);
  });

  describe("a drop-in", () => {
    const path = "/etc/systemd/system/etcd.service.d/override.conf";
    const host = (): LabHost => lab.host("etcd-host1");
    const write = (text: string): Promise<string> =>
      host().must(`mkdir -p ${dirname(path)} && cat >${path}`, { input: text });
    /** Prints what a user sees, and returns it without line breaks. */
    async function run(code: number, ...args: string[]): Promise<string> {
      const ended = await operator.quorate(args, { env: { COLUMNS: "80" } });
      console.log(`$ quorate ${args.join(" ")}\n${said(ended)}`);
      expect(ended.code, said(ended)).toBe(code);
      expect(said(ended)).not.toContain("hunter2");
      return `${ended.stdout}${ended.stderr}`.replace(/\s+/g, " ");
    }
    const proxy = "Environment=HTTPS_PROXY=http://ops:hunter2@10.64.3.8:3128";

    test("for limits and a proxy, or with a variable that the unit unsets, stays silent", async () => {
      await write(`[Service]\n${proxy}\nLimitNOFILE=9000\nEnvironment=ETCD_LOG_LEVEL=debug\n`);
      await host().must("systemctl daemon-reload && systemctl restart etcd");
      expect(await run(0, "plan")).toContain("is as the file says.");
      expect(await host().must("cat /proc/$(systemctl show --value -p MainPID etcd)/environ")).not.toContain(
        "ETCD_LOG",
      );
    });

    test("is read with its environment file before systemd has loaded it", async () => {
      await host().must(`rm ${path} && systemctl daemon-reload`);
      await host().must("echo ETCD_INITIAL_CLUSTER_STATE=new >/etc/default/etcd");
      await write("[Service]\nEnvironmentFile=-/etc/default/%p\n");
      expect(await run(2, "plan")).toContain("--initial-cluster-state is new");
    });

    test("that replaces ExecStart is named before and after the restart, and `up` restarts nothing", async () => {
      const command = (await host().must("grep ^ExecStart= /etc/systemd/system/etcd.service")).trim();
      // As `systemctl edit` writes it.
      await write(`[Service]\n${proxy}\nExecStart=\n${command} \\\n  --client-cert-auth=false\n`);
      await host().must("systemctl daemon-reload");
      expect(await run(2, "plan")).toContain("the drop-in applies from its next start");
      await host().must("systemctl restart etcd");
      const before = await pids();
      const named = `${path} on the host of etcd-host1 overrides the cluster file: --client-cert-auth is false`;
      const plan = await run(2, "plan");
      expect(plan).toContain(named);
      expect(plan).not.toMatch(/as the file says|next start/);
      expect(await run(0, "status")).toContain(named);
      expect(await run(2, "plan", "--json")).toContain(named);
      expect(await run(0, "status", "--json")).toContain(named);
      expect(await run(3, "up", "--yes")).toContain(named);
      expect(await pids()).toEqual(before);
    });

    test("makes `up` refuse a setting that would not arrive, but not a start", async () => {
      const [file, before] = [await readFile(operator.file, "utf8"), await pids()];
      await writeFile(operator.file, file.replace("3.5.30 }", "3.5.30, settings: { snapshot-count: 5000 } }"));
      const refusal = await run(1, "up", "--yes").finally(() => writeFile(operator.file, file));
      expect(refusal).toMatch(/E_DROP_IN_BLOCKS.*--snapshot-count/);
      expect(await pids()).toEqual(before);
      await host().must("systemctl stop etcd");
      expect(await run(3, "up", "--yes")).toContain(path);
      expect((await host().must("systemctl is-active etcd")).trim()).toBe("active");
    });

    test("leaves its arguments in the process when it is removed, until `up` restarts that member", async () => {
      const before = await pids();
      await host().must(`rm ${path}`);
      expect(await run(0, "status")).toContain("was started with other arguments");
      await repairs(/restart etcd-host1[^]*--client-cert-auth is false/);
      const after = await pids();
      expect(after.map((pid, index) => pid === before[index])).toEqual([true, false, true]);
      expect(await host().must(`cat /proc/${after[1]?.trim()}/cmdline`)).not.toContain("--client-cert-auth=false");
    });
  });
});

/** How often this host's systemd has started etcd since it booted. */
async function startsOf(host: LabHost): Promise<number> {
  const reported = await host.must("journalctl -b -u etcd --no-pager -o cat");
  return reported.split("\n").filter((line) => line.startsWith("Started etcd")).length;
}

/** When etcd last stopped and was ready again, in microseconds of the clock that all hosts share. */
async function lastDowntime(host: LabHost): Promise<readonly [number, number]> {
  const properties = "InactiveEnterTimestampMonotonic,ActiveEnterTimestampMonotonic";
  const reported = await host.must(`systemctl show etcd -p ${properties}`);
  const at = (name: string): number => Number(new RegExp(`^${name}=(\\d+)$`, "m").exec(reported)?.[1]);
  return [at("InactiveEnterTimestampMonotonic"), at("ActiveEnterTimestampMonotonic")];
}
