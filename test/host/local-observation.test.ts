/**
 * Observations of this machine.
 * @module-tag slow
 */
import { spawn, spawnSync, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { chmod, mkdir, readFile, symlink, utimes, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { Host, HostAction, HostQuestion, Reachable } from "../../src/adapters/host/host.ts";
import { processesScript } from "../../src/adapters/host/observe/observe-other-etcds.ts";
import { observeScript } from "../../src/adapters/host/observe/observe-script.ts";
import { localTrial, me, type LocalTrial } from "./local-trial.ts";
import { holder } from "./trial.ts";

let trial: LocalTrial;
let own: Host;
beforeEach(async () => {
  trial = await localTrial();
  own = trial.open();
});
afterEach(() => trial.remove());

const at = (path: string): string => join(trial.folder, path);
const folder = (path: string, mode = "0750"): HostAction => ({ do: "make-directory", path: at(path), mode, ...me });

/** A question with every field that applies to a local member. */
const question = (ports: readonly number[] = []): HostQuestion => ({
  service: { kind: "process", unit: "etcd", unitPath: trial.unitPath },
  user: me.owner,
  texts: [trial.unitPath, at("live/ca.pem"), at("none"), at("text")],
  stats: [at("data"), trial.state, at("live"), at("set/key.pem"), at("none/at/all")],
  digests: [at("live/key.pem"), at("none"), at("text")],
  releases: [at("etcd-v3"), at("etcd-v4")],
  data: at("data"),
  wal: undefined,
  state: trial.state,
  ports,
});

const observe = (asked = question()): Promise<Reachable> => trial.observe(own, asked);

describe("an observation of this machine", () => {
  test("reports absent data, no service and no lock on an empty host", async () => {
    expect(await observe()).toMatchObject({ data: { kind: "absent" }, service: { installed: false }, lock: undefined });
  });

  test("reports texts, also through a link, a damaged release and the member marker", async () => {
    await own.act([
      ...[folder("set", "0700"), folder("data"), folder("state"), folder("etcd-v3"), folder("etcd-v4")],
      ...[trial.put("set/ca.pem", "pem\n@x \n"), trial.put("set/key.pem", "secret", "0600"), trial.put("text", "")],
      { do: "link", path: at("live"), target: at("set") },
      ...[trial.put("etcd-v3/etcd", "binary", "0755"), trial.put("etcd-v4/etcd", "binary", "0755")],
      ...[at("etcd-v3"), at("etcd-v4")].map((path): HostAction => ({ do: "seal-release", path })),
      trial.put("etcd-v4/etcd", "changed", "0755"),
      trial.put("state/member.json", '{"clusterId":"abc"}\n'),
    ]);
    const { texts, releases, marker } = await observe();
    expect(texts).toEqual({ [at("live/ca.pem")]: "pem\n@x \n", [at("text")]: "" });
    expect([releases[at("etcd-v4")], marker]).toEqual(["damaged", '{"clusterId":"abc"}\n']);
  });

  test.each([
    ["empty", ["lost+found/"], { kind: "empty" }],
    ["foreign", ["b.txt", ".hidden", "a b"], { kind: "foreign", found: [".hidden", "a b", "b.txt"] }],
    [
      "a member's",
      ["member/wal/0-0.wal", "member/wal/1-1.wal", "member/snap/"],
      { kind: "member", clusterId: "c1", memberId: "a1" },
    ],
  ])("reports a data folder that is %s", async (_, names, data) => {
    for (const name of names) {
      await mkdir(at(`data/${name.includes("/") ? name.slice(0, name.lastIndexOf("/")) : ""}`), { recursive: true });
      if (!name.endsWith("/")) await writeFile(at(`data/${name}`), name.includes("1-1") ? "W, the last one" : "x");
    }
    const found = await observe();
    expect(found.data).toEqual(data);
    expect(found.dataOwners).toEqual(data.kind === "member" ? [me.owner] : []);
  });

  test("reports foreign data when the data path is a file or a dangling link", async () => {
    await writeFile(at("data"), "x");
    expect((await observe()).data).toEqual({ kind: "foreign", found: ["not a folder"] });
    await own.act([{ do: "remove", path: at("data") }]);
    await symlink("/nowhere", at("data"));
    expect((await observe()).data).toEqual({ kind: "foreign", found: ["not a folder"] });
  });

  test("reports a running member, and a failed one with the end of its log", async () => {
    const script = "#!/bin/sh\necho last words\nexec env QUORATE_CONFIG=c0ffee sleep 600\n";
    await own.act([
      folder("state"),
      { ...trial.put("x", script, "0755"), path: trial.unitPath } as HostAction,
      { do: "start", unit: "etcd" },
    ]);
    await expect.poll(async () => (await observe()).service.config, { timeout: 20_000 }).toBe("c0ffee");
    const running = await observe();
    expect(running.service).toMatchObject({ state: "running", config: "c0ffee" });
    process.kill(running.service.pid ?? 0, "SIGKILL");
    await expect.poll(async () => (await observe()).service.state, { timeout: 20_000 }).toBe("failed");
    expect((await observe()).service).toMatchObject({ state: "failed", logTail: ["last words"] });
  });

  test("reports the folders that a running member uses when they differ from the configured ones", async () => {
    const log = "0000000000000001-000000000000000a.wal";
    for (const name of ["used", "data"]) {
      await mkdir(at(`${name}/member/snap`), { recursive: true });
      await mkdir(at(`${name}/member/wal`));
      for (const file of ["snap/db", `wal/${log}`]) await writeFile(at(`${name}/member/${file}`), "W");
    }
    await symlink(at("used"), at("way"));
    const script = `#!/bin/sh\ncd ${trial.folder}/way/member; exec sleep 600 7<snap/db 8<wal/${log}\n`;
    await own.act([
      ...[folder("state"), { ...trial.put("x", script, "0755"), path: trial.unitPath } as HostAction],
      { do: "start", unit: "etcd" },
    ]);
    const usedInsteadOf = async (data: string, wal?: string) =>
      (await observe({ ...question(), data: at(data), wal: wal === undefined ? wal : at(wal) })).service.elsewhere;
    await expect
      .poll(() => usedInsteadOf("data"), { timeout: 20_000 })
      .toEqual({ data: at("used"), wal: at("used/member/wal") });
    expect(await usedInsteadOf("none")).toEqual({ data: at("used"), wal: at("used/member/wal") });
    expect(await usedInsteadOf("used", "data/member/wal")).toEqual({ data: undefined, wal: at("used/member/wal") });
    expect([await usedInsteadOf("used"), await usedInsteadOf("way")]).toEqual([undefined, undefined]);
    await own.act([{ do: "stop", unit: "etcd", graceSeconds: 5 }]);
  });

  describe("with data below a folder that the member's user", () => {
    const closedTo = async (user: string, mode: number, change: Partial<HostQuestion> = {}) => {
      await mkdir(at("home/etcd"), { recursive: true });
      await symlink(at("home/etcd"), at("way")).catch(() => undefined);
      await chmod(trial.folder, 0o755);
      await chmod(at("home"), mode);
      const { closed } = await observe({ ...question(), data: at("home/etcd/data"), user, ...change });
      return closed?.filter((path) => path.startsWith(trial.folder));
    };

    test.each([
      ["owns", me.owner, 0o700, {}],
      ["may enter with the permissions of others", "nobody", 0o751, {}],
      ["may enter with the group of its unit", "nobody", 0o750, { group: me.group }],
    ])("%s, reports no closed folder", async (_, user, mode, change) => {
      expect(await closedTo(user, mode, change)).toEqual([]);
    });

    test.each([
      ["others", 0o750, {}],
      ["its group", 0o740, { group: me.group }],
    ])("may not enter with the permissions of %s, reports that folder", async (_, mode, change) => {
      expect(await closedTo("nobody", mode, change)).toEqual([at("home")]);
    });

    test("may be allowed to enter by an access control list, reports no closed folder", async () => {
      await closedTo("nobody", 0o750);
      await mkdir(at("bin"));
      const closedWith = async (sign: string): Promise<boolean> => {
        await writeFile(at("bin/ls"), `#!/bin/sh\n/bin/ls "$@" | sed 's/^\\(d[^ ]*\\) /\\1${sign} /'\n`, {
          mode: 0o755,
        });
        const script = observeScript({ ...question(), data: at("home/etcd/data"), user: "nobody" }, "n");
        const env = { PATH: `${at("bin")}:${process.env["PATH"]}` };
        const { stdout } = spawnSync("sh", ["-c", `user_id=1\n${script}`], { env, encoding: "utf8" });
        return stdout.slice(stdout.indexOf("@n closed")).includes(`\n${at("home")}\n`);
      };
      expect([await closedWith("."), await closedWith("+")]).toEqual([true, false]);
    });

    test("may not enter, reports that folder also behind a link", async () => {
      expect(await closedTo("nobody", 0o750, { data: at("way/data") })).toEqual([at("home")]);
    });
  });

  test("reports the holder of the lock until it is released", async () => {
    await own.lock(holder("ann"));
    expect((await observe()).lock).toEqual(holder("ann"));
    await own.unlock();
    expect((await observe()).lock).toBeUndefined();
  });

  test("reports the process that listens on a port", async () => {
    const server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as { port: number };
    const { listeners } = await observe(question([port, 1]));
    expect(listeners).toEqual([{ port, pid: process.pid, command: expect.any(String) as string }]);
    server.close();
  });

  /** Records this process in the state folder as the member's process. */
  async function recordAsMember({ pid }: ChildProcess): Promise<void> {
    const stat = await readFile(`/proc/${pid}/stat`, "utf8");
    const started = stat.slice(stat.lastIndexOf(") ") + 2).split(" ")[19];
    await mkdir(trial.state, { recursive: true });
    const boot = await readFile("/proc/sys/kernel/random/boot_id", "utf8");
    await writeFile(join(trial.state, "etcd.pid"), `${pid} ${started} ${boot}`);
  }

  test("identifies the member's process by a digest of its arguments and environment", async () => {
    const unexpected = spawn("sleep", ["600"]);
    await once(unexpected, "spawn");
    await recordAsMember(unexpected);
    expect((await observe()).service.fingerprint).toMatch(/^[0-9a-f]{64}$/);
    unexpected.kill("SIGKILL");
  });

  test.each([
    ["--config-file=etcd one.yaml", {}],
    ["-config-file", {}],
    ["--name=a", { ETCD_CONFIG_FILE: "etcd one.yaml" }],
  ])("detects a changed configuration file of the member's process (%s %j)", async (flag, env) => {
    await mkdir(trial.folder, { recursive: true });
    await writeFile(at("stub"), "#!/bin/sh\nwhile :; do sleep 1; done\n", { mode: 0o755 });
    await writeFile(at("etcd one.yaml"), "quota-backend-bytes: 2147483648\n");
    const options = { cwd: trial.folder, env: { PATH: process.env["PATH"], ...env } };
    const unexpected = spawn(at("stub"), [flag, "etcd one.yaml"], options);
    await once(unexpected, "spawn");
    await recordAsMember(unexpected);
    const both = async (): Promise<unknown[]> => {
      const { service, processes = [] } = await observe({ ...question(), program: "stub" });
      return [service.fingerprint, processes.find(({ pid }) => pid === unexpected.pid)?.hasNewerFile];
    };
    const before = await both();
    expect(before).toEqual([expect.stringMatching(/^[0-9a-f]{64}$/), undefined]);
    expect(await both()).toEqual(before);
    await writeFile(at("etcd one.yaml"), "quota-backend-bytes: 8589934592\n");
    const later = new Date(Date.now() + 60_000);
    await utimes(at("etcd one.yaml"), later, later);
    const [print, isNewer] = await both();
    expect([print === before[0], isNewer]).toEqual([false, true]);
    unexpected.kill("SIGKILL");
  });

  test("reports the complete environment of a process that ends between reading it and the arguments", async () => {
    await mkdir(trial.folder, { recursive: true });
    await writeFile(at("stub"), "#!/bin/sh\nwhile :; do sleep 1; done\n", { mode: 0o755 });
    const ending = spawn(at("stub"), ["--a"], { env: { PATH: process.env["PATH"], STUB_B: "c" } });
    await once(ending, "spawn");
    const endsThen = `head() { command head "$@"; [ "$2" = 1 ] || { kill -9 ${ending.pid}; while [ -s /proc/${ending.pid}/environ ]; do :; done; }; }`;
    const script = [
      'section() { echo; echo "@$*"; }',
      endsThen,
      ...processesScript({ ...question(), program: "stub" }),
    ];
    const { stdout } = spawnSync("sh", ["-c", script.join("\n")], { encoding: "utf8" });
    expect(stdout).toContain("--a");
    expect(stdout).toContain("STUB_B=c");
  });
});
