import { existsSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { appendFile, writeFile } from "node:fs/promises";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { until } from "../support/until.ts";
import { onVersion } from "../support/matrix.ts";
import { healthLines, LocalOperator } from "./quorate.ts";
import { said } from "../support/ended.ts";
import { pidsWith } from "../support/processes.ts";

/** One cluster on this machine from `plan` to `destroy`. Each test continues from the state that the last one left. */
describe.each(onVersion("3.5.30"))("three members of etcd %s on this machine", (version) => {
  const operator = new LocalOperator();
  const state = join(operator.folder, ".quorate", "trial");
  const memberFile = (...path: string[]): string => join(state, "members", "etcd-1", ...path);
  beforeAll(async () => {
    const ended = await operator.init(version);
    expect(ended.code, said(ended)).toBe(0);
  });
  afterAll(() => operator.leave());

  test("`plan` shows the changes, and makes none", { tags: ["promise/local-cluster"] }, async () => {
    const ended = await operator.quorate("plan");
    expect(ended.code, said(ended)).toBe(2);
    expect(ended.stdout).toContain("start the first member");
    expect(existsSync(state)).toBe(false);
  });

  test("`up` without a terminal requires --yes", async () => {
    const ended = await operator.quorate("up");
    expect(ended.code, said(ended)).toBe(1);
    expect(ended.stderr).toContain("E_NOT_CONFIRMED");
    expect(existsSync(memberFile("run"))).toBe(false);
  });

  test(
    "`up --yes` starts three healthy members, and reports them as etcdctl does",
    { tags: ["promise/local-cluster"] },
    async () => {
      const ended = await operator.quorate("up", "--yes");
      expect(ended.code, said(ended)).toBe(0);
      expect(ended.stdout.match(healthLines), said(ended)).toHaveLength(3);
      expect(ended.stdout).toContain("quorate stop");
      expect(ended.stdout).toContain("write .quorate/trial/members/MEMBER/run");
      const lines = (ended.stdout + ended.stderr).trimEnd().split("\n").length;
      const ofAuthentication = 11;
      expect(ended.stdout).toContain("enable authentication");
      expect(lines, said(ended)).toBeLessThanOrEqual(35 + ofAuthentication);
    },
  );

  test("`plan` has nothing to do", { tags: ["promise/local-cluster"] }, async () => {
    const ended = await operator.quorate("plan");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toBe("Nothing to do: trial is as the file says.\n");
  });

  test("a second `up` has nothing to do, and changes no file", { tags: ["promise/local-cluster"] }, async () => {
    const before = filesBelow(operator.folder);
    const ended = await operator.quorate("up", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toContain("Nothing to do");
    expect(ended.stdout.match(healthLines)).toHaveLength(3);
    expect(filesBelow(operator.folder)).toEqual(before);
  });

  test("`health` prints one line per member and nothing else", async () => {
    const ended = await operator.quorate("health");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout.match(healthLines)).toHaveLength(3);
    expect(ended.stdout.trim().split("\n")).toHaveLength(3);
    expect(ended.stderr).toBe("");
  });

  test("`status --json` names the leader, and prints 64-bit numbers as strings", async () => {
    const status = await operator.json<{
      leader: string;
      members: { member: string; role: string; revision: string; dbSize: string }[];
    }>("status");
    expect(status.members.map(({ role }) => role).sort()).toEqual(["follower", "follower", "leader"]);
    expect(status.members.find(({ member }) => member === status.leader)?.role).toBe("leader");
    expect(status.members.every(({ revision, dbSize }) => /^\d+$/.test(revision) && /^\d+$/.test(dbSize))).toBe(true);
  });

  test("`certs` finds each listener's certificate in the records, on its host and in the TLS handshake", async () => {
    const { certificates, remarks } = await operator.json<{
      certificates: { use: string; places: string[]; daysLeft: number; chain: string[] }[];
      remarks: string[];
    }>("certs");
    expect(remarks).toEqual([]);
    const listeners = certificates.filter(({ use }) => / (server|peer)$/.test(use));
    expect(listeners).toHaveLength(6);
    for (const { use, places, chain } of listeners) {
      expect(places, use).toHaveLength(3);
      expect(chain?.at(-1), use).toBe("trial etcd CA");
    }
    expect(certificates.every(({ daysLeft }) => daysLeft > 300)).toBe(true);
  });

  test("`export etcdctl` prints the settings with which etcdctl connects to the cluster", async () => {
    const exported = await operator.quorate("export", "etcdctl");
    expect(exported.code, said(exported)).toBe(0);
    const script = `${exported.stdout}\n"$0" put greeting hello && "$0" get greeting --print-value-only`;
    const answer = execFileSync("sh", ["-c", script, join(etcdFolder(version), "etcdctl")], { encoding: "utf8" });
    expect(answer).toBe("OK\nhello\n");
  });

  test("`log` shows the run from the local records and from those on the hosts", async () => {
    const local = await operator.json<{ runs: { outcome: string; command: string }[] }>("log");
    const onHosts = await operator.json<{ runs: { run: string; outcome: string }[] }>("log", "--hosts");
    expect(local.runs.map(({ outcome, command }) => `${command}: ${outcome}`)).toEqual(["quorate up --yes: done"]);
    expect(onHosts.runs.map(({ outcome }) => outcome)).toEqual(["done"]);
    const run = await operator.quorate("log", onHosts.runs[0]?.run.slice(0, 20) ?? "");
    expect(run.stdout, said(run)).toContain("start etcd as a new member: done");
  });

  test("`certs issue` issues a certificate that etcd accepts", async () => {
    const issued = await operator.json<{ files: { ca: string; cert: string; key: string } }>(
      "certs",
      "issue",
      "backup",
      "--grant",
      "read greeting",
      "--out",
      "backup",
    );
    expect(statSync(issued.files.key).mode & 0o777).toBe(0o600);
    const url = (await operator.json<{ members: { url: string }[] }>("health")).members[0]?.url ?? "";
    const { ca, cert, key } = issued.files;
    const answer = execFileSync(
      join(etcdFolder(version), "etcdctl"),
      ["--endpoints", url, "--cacert", ca, "--cert", cert, "--key", key, "get", "greeting"],
      { encoding: "utf8" },
    );
    expect(answer).toBe("greeting\nhello\n");
  });

  test("`plan` finds a stopped member, an edited run script and a missing certificate at once", async () => {
    process.kill(Number(pidOf("etcd-1", state)), "SIGKILL");
    await until(async () => (await operator.quorate("health")).code === 1, 10_000);
    await appendFile(memberFile("run"), "# edited by hand\n");
    const live = memberFile("certificates", "trial", "live");
    rmSync(join(live, "server.pem"));
    const ended = await operator.quorate("plan");
    expect(ended.code, said(ended)).toBe(2);
    for (const text of [
      "install certificates (its certificates cannot be used)",
      "-# edited by hand",
      "start a stopped member",
    ])
      expect(ended.stdout).toContain(text);
  });

  test("`health` reports the unhealthy member on standard error, as etcdctl does", async () => {
    const ended = await operator.quorate("health");
    expect(ended.code).toBe(1);
    expect(ended.stdout.match(healthLines)).toHaveLength(2);
    expect(ended.stderr).toMatch(/^https:\/\/127\.0\.0\.1:\d+ is unhealthy: failed to commit proposal: .+$/m);
  });

  test("`up --plan` refuses a file that differs from the current plan", async () => {
    await writeFile(join(operator.folder, "plan.json"), "{}");
    const ended = await operator.quorate("up", "--plan", "plan.json");
    expect([ended.code, ended.stderr], said(ended)).toEqual([1, expect.stringContaining("E_NOT_CONFIRMED")]);
    expect((await operator.quorate("health")).code).toBe(1);
  });

  test("`up --plan` applies the output of `plan --json`, which repairs all three", async () => {
    await writeFile(join(operator.folder, "plan.json"), (await operator.quorate("plan", "--json")).stdout);
    const ended = await operator.quorate("up", "--plan", "plan.json");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout.match(healthLines)).toHaveLength(3);
    expect((await operator.quorate("plan")).code).toBe(0);
    expect(readFileSync(memberFile("run"), "utf8")).not.toContain("edited by hand");
  });

  test.each([
    ...[["health"], ["status"], ["plan"], ["advise"], ["hash-check"], ["certs"], ["log"], ["logs", "etcd-1"]],
    ...[["unlock"], ["export", "etcdctl"], ["health", "--file", "none.yaml"]],
  ])("`%s --json` matches its schema", async (...args) => {
    expect((await operator.json<{ format: number }>(...args)).format).toBe(1);
  });

  test("`logs` prints the last lines of a member's log", async () => {
    const ended = await operator.quorate("logs", "etcd-1");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toContain("rafthttp");
  });

  test("`stop` ends every process and keeps the data", async () => {
    const ended = await operator.quorate("stop", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect((await operator.quorate("health")).code).toBe(1);
    expect(existsSync(memberFile("data", "member", "wal"))).toBe(true);
    const again = await operator.quorate("stop", "--yes");
    expect(again.stdout).toBe("Nothing to do: no member of trial runs.\n");
  });

  test("`up` after `stop` starts the members with their data", async () => {
    const ended = await operator.quorate("up", "--yes", "--json");
    expect(ended.code, said(ended)).toBe(0);
    const lines = ended.stdout
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as { type: string; healthy?: boolean });
    expect(lines[0]?.type).toBe("run-started");
    expect(lines.at(-1)).toMatchObject({ type: "health", healthy: true });
    const exported = await operator.quorate("export", "etcdctl");
    const answer = execFileSync(
      "sh",
      ["-c", `${exported.stdout}\n"$0" get greeting --print-value-only`, join(etcdFolder(version), "etcdctl")],
      { encoding: "utf8" },
    );
    expect(answer).toBe("hello\n");
  });

  test("`destroy` requires the cluster's name", async () => {
    const ended = await operator.quorate("destroy", "--yes");
    expect(ended.code).toBe(1);
    const wrong = await operator.quorate("destroy", "--yes", "--name", "other");
    expect(wrong.code).toBe(1);
    expect((await operator.quorate("health")).code).toBe(0);
  });

  test("`destroy` keeps only the journals of the runs", async () => {
    const ended = await operator.quorate("destroy", "--yes", "--name", "trial");
    expect(ended.code, said(ended)).toBe(0);
    expect(readdirSync(state)).toEqual(["runs"]);
    const log = await operator.quorate("log");
    expect(log.stdout).toContain("quorate destroy");
  });

  test("a second `destroy` has nothing to do, and removes its lock", async () => {
    const ended = await operator.quorate("destroy", "--yes", "--name", "trial");
    expect([ended.code, ended.stdout], said(ended)).toEqual([0, expect.stringContaining("Nothing to do")]);
    expect(readdirSync(state)).toEqual(["runs"]);
  });

  test("`up` after `destroy` creates a new cluster in the same folder", async () => {
    const ended = await operator.quorate("up", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout.match(healthLines)).toHaveLength(3);
  });

  async function etcdctlOfCluster() {
    const { stdout: variables } = await operator.quorate("export", "etcdctl");
    return (...args: string[]) =>
      execFileSync("sh", ["-c", `${variables}\n"$0" "$@"`, join(etcdFolder(version), "etcdctl"), ...args], {
        encoding: "utf8",
      });
  }

  test("a first `backup --quiet` still says that its new key must be kept", async () => {
    const { code, stdout, stderr } = await operator.quorate("backup", "--quiet", "--no-verify");
    expect([code, stdout, stderr]).toEqual([0, "", expect.stringContaining("A restore needs the new signing key")]);
  });

  test("`restore` brings back what `backup` has saved and proven, and nothing later", async () => {
    const etcdctl = await etcdctlOfCluster();
    etcdctl("put", "/shop/saved", "before");
    const backup = await operator.quorate("backup");
    expect(backup.code, said(backup)).toBe(0);
    expect(backup.stdout).toMatch(/✓ restore-tested/);
    etcdctl("del", "/shop/saved");
    etcdctl("put", "/shop/later", "after");
    const restore = await operator.quorate("restore", "--yes");
    expect(restore.code, said(restore)).toBe(0);
    expect(etcdctl("get", "--prefix", "/shop/")).toBe("/shop/saved\nbefore\n");
  });

  test("`recover` keeps the keys when two members have lost their data", async () => {
    const etcdctl = await etcdctlOfCluster();
    for (const member of ["etcd-1", "etcd-2"]) {
      const pid = pidOf(member, state);
      process.kill(Number(pid), "SIGKILL");
      await until(() => !existsSync(`/proc/${pid}/fd/1`));
      rmSync(join(state, "members", member, "data", "member"), { recursive: true });
    }
    const recover = await operator.quorate("recover", "--yes", "--name", "trial");
    expect(recover.code, said(recover)).toBe(0);
    expect(etcdctl("get", "--prefix", "/shop/")).toBe("/shop/saved\nbefore\n");
    expect(etcdctl("member", "list").match(/started/g)).toHaveLength(3);
    expect((await operator.quorate("destroy", "--yes", "--name", "trial")).code).toBe(0);
  });
});

/** Path, size and modification time of all files below a folder, except those that etcd writes. */
function filesBelow(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => !/\/data\/|\.log$|\/log$/.test(path))
    .map((path) => ({ path, stat: statSync(join(folder, path)) }))
    .filter(({ stat }) => stat.isFile())
    .map(({ path, stat }) => `${path} ${stat.size} ${stat.mtimeMs}`)
    .sort();
}

/** The process whose command line names this member's data directory. */
function pidOf(member: string, state: string): string {
  const [pid] = pidsWith(`--data-dir=${join(state, "members", member, "data")}`);
  if (pid === undefined) throw new Error(`${member} does not run`);
  return String(pid);
}
