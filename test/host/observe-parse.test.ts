import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { HostQuestion } from "../../src/adapters/host/host.ts";
import { manifestDigest } from "../../src/adapters/host/manifest.ts";
import { parseHolder, parseObservation } from "../../src/adapters/host/observe/observe-parse.ts";
import { observeScript, statPaths } from "../../src/adapters/host/observe/observe-script.ts";
import { scriptText } from "../../src/adapters/host/shell-script.ts";

const nonce = "ab12";
const question: HostQuestion = {
  service: { kind: "systemd", unit: "etcd", unitPath: "/etc/systemd/system/etcd.service" },
  user: "etcd",
  texts: ["/etc/systemd/system/etcd.service", "/pki/live/ca.pem"],
  stats: ["/var/lib/etcd", "/pki/live"],
  digests: ["/pki/live/key.pem"],
  releases: ["/opt/etcd/etcd-v3.5.30"],
  data: "/var/lib/etcd",
  wal: undefined,
  state: "/var/lib/quorate",
  ports: [2379],
};

/** Output of a host: sections as [head, body]. */
const output = (...sections: readonly (readonly [string, string])[]): Buffer =>
  Buffer.from(sections.map(([head, body]) => `\n@${nonce} ${head}\n${body}`).join(""));

const system = [
  "system",
  "arch x86_64\nmachine 18e88c\nboot e8b8\nuid 0\nmemory 24684092\nopenssl yes\nuser yes\nsystemd 252.so\n",
] as const;
const clock = ["clock 1763832000123456789", ""] as const;
/** The host's clock says 1_763_832_000_123. */
const during = [1_763_832_000_050, 1_763_832_000_100] as const;
const parse = (bytes: Buffer, asked: HostQuestion = question, when: readonly [number, number] = during) =>
  parseObservation(bytes, nonce, asked, when, (wal) =>
    wal[0] === 0x57 ? { clusterId: "c1", memberId: "a1" } : undefined,
  );
const observation = (...sections: readonly (readonly [string, string])[]) => parse(output(system, ...sections, clock));

describe("parseObservation", () => {
  it("reads the facts about the machine", () => {
    expect(observation()).toMatchObject({
      arch: "amd64",
      machineId: "18e88c e8b8",
      root: true,
      openssl: true,
      userExists: true,
      systemd: 252,
      memoryTotal: 24684092 * 1024,
    });
  });

  it("converts the architecture to Go's name, and keeps an unknown one", () => {
    expect(parse(output(["system", "arch aarch64\n"], clock)).arch).toBe("arm64");
    expect(parse(output(["system", "arch riscv64\n"], clock)).arch).toBe("riscv64");
  });

  it("reads systemd's version from systemctl when no library contains it", () => {
    expect(parse(output(["system", "arch x86_64\nsystemd systemd 255 (255.4)\n"], clock)).systemd).toBe(255);
    expect(parse(output(["system", "arch x86_64\n"], clock)).systemd).toBeUndefined();
  });

  it("computes the clock skew", () => {
    expect(observation().clockSkew).toBe(23);
  });

  it.each(["1763832000%N", "1763832000", "%N", ""])("reports no clock skew when date prints %j", (text) => {
    expect(parse(output(system, [`clock ${text}`, ""])).clockSkew).toBeUndefined();
  });

  it("does not count a slow answer as clock skew", () => {
    const at = (asked: number, answered: number): number | undefined =>
      parse(output(system, clock), question, [1_763_832_000_000 + asked, 1_763_832_000_000 + answered]).clockSkew;
    expect(at(100, 60_000)).toBe(0);
    expect(at(-60_000, 200)).toBe(0);
    expect(at(4_123, 9_000)).toBe(-4_000);
    expect(at(-9_000, -3_877)).toBe(4_000);
  });

  it("keeps texts exactly, with or without trailing newlines", () => {
    expect(observation(["text 0", "[Unit]\n\n\n"], ["text 1", "no newline"]).texts).toEqual({
      "/etc/systemd/system/etcd.service": "[Unit]\n\n\n",
      "/pki/live/ca.pem": "no newline",
    });
  });

  it("does not parse a text that looks like a section", () => {
    const evil = "\n@ffff lock\n{}\n@ab1 mark 0\nx\n@clock 1";
    const got = observation(["text 0", evil]);
    expect([got.texts["/etc/systemd/system/etcd.service"], got.lock, got.marker]).toEqual([evil, undefined, undefined]);
  });

  it("reads kind, mode, owner and link target of a path", () => {
    const links = statPaths(question).indexOf("/pki/live");
    const got = observation(
      ["stats", "41c0:4096:etcd:etcd:/var/lib/etcd\na1ff:9:root:root:/pki/live\n"],
      [`link ${links}`, "/pki/gen-1\n"],
    );
    expect(got.stats).toEqual({
      "/var/lib/etcd": { kind: "dir", mode: "0700", owner: "etcd", group: "etcd", size: 4096, target: undefined },
      "/pki/live": { kind: "link", mode: "0777", owner: "root", group: "root", size: 9, target: "/pki/gen-1" },
    });
  });

  it("reports the digest of an unchanged release, and damage after any change", () => {
    const sha256 = "ab".repeat(32);
    const manifest = ["manifest 0 /x", `${sha256} 100 17.5 etcd\n`] as const;
    const path = "/opt/etcd/etcd-v3.5.30";
    const releaseState = (files: string) => observation(manifest, ["files 0", files]).releases[path];
    expect(releaseState("100 17.5 755 etcd\n90 17.6 644 manifest\n")).toBe(manifestDigest([{ name: "etcd", sha256 }]));
    expect(["101 17.5 755 etcd\n", "100 17.6 755 etcd\n", "100 17.5 644 etcd\n", ""].map(releaseState)).toEqual([
      "damaged",
      "damaged",
      "damaged",
      "damaged",
    ]);
  });

  it("finds the disk of every path", () => {
    const paths = ["/var/lib/etcd", "/var/lib/quorate", "/pki/live", "/opt/etcd/etcd-v3.5.30"];
    const sizes = ["10 4096 5 5", "10 4096 5 0", "10 4096 0 0", "10 4096 5 5"].join("\n");
    const mounts = "1 0 8:1 / / rw,relatime - ext4 d1 rw\n2 1 8:2 / /opt\\040x rw,noexec - ext4 d2 ro\n";
    const { disks } = observation(
      ["disks", sizes],
      ["real", "/var/lib\n/var/lib\n/pki\n/opt x/etcd\n"],
      ["mounts", mounts],
    );
    expect(Object.keys(disks)).toEqual(paths);
    expect(disks["/var/lib/etcd"]).toEqual({
      ...{ real: "/var/lib", mount: "/", freeBytes: 40_960, readOnly: false, noExec: false },
    });
    expect(disks["/var/lib/quorate"]?.freeBytes).toBe(0);
    expect(disks["/pki/live"]?.freeBytes).toBe(40_960);
    expect(disks["/opt/etcd/etcd-v3.5.30"]).toMatchObject({ mount: "/opt x", readOnly: true, noExec: true });
  });

  it("takes a directory that a sandbox binds onto itself for no disk, unlike one that is bound elsewhere", () => {
    const mounts = [
      "1 0 8:1 / / ro - ext4 d1 rw",
      "2 1 8:2 /sub /var ro - ext4 d2 rw",
      "3 2 8:2 /sub/lib /var/lib rw - ext4 d2 rw",
      "4 1 8:1 /srv/pki /pki rw - ext4 d1 rw",
      "5 1 8:1 /opt /opt rw - ext4 d1 rw",
    ];
    const { disks } = observation(
      ["disks", "1 1 1 1\n".repeat(4)],
      ["real", "/var/lib/etcd\n/var/quorate\n/pki/live\n/opt/etcd\n"],
      ["mounts", mounts.join("\n")],
    );
    expect(Object.values(disks).map(({ mount, boundFrom, readOnly }) => [mount, boundFrom, readOnly])).toEqual([
      ["/var/lib", "/var", false],
      ["/var", undefined, true],
      ["/pki", undefined, false],
      ["/opt", "/", false],
    ]);
  });

  it("resolves a missing path as far as it exists, and never takes its parent for it", () => {
    const { disks } = observation(
      ["disks", "1 1 1 1\n".repeat(4)],
      ["existing", "/var/lib\n/var/lib/quorate\n/\n/opt\n"],
      ["real", "/srv\n/srv/quorate\n/\n/opt\n"],
      ["mounts", "1 0 8:1 / / rw - ext4 d1 rw\n2 1 8:2 / /srv rw - ext4 d2 rw\n"],
    );
    expect(Object.values(disks).map(({ real, existing, mount }) => [real, existing, mount])).toEqual([
      ["/srv/etcd", "/srv", "/srv"],
      ["/srv/quorate", undefined, "/srv"],
      ["/pki/live", "/", "/"],
      ["/opt/etcd/etcd-v3.5.30", "/opt", "/"],
    ]);
  });

  it.each([
    ["ActiveState=active\nSubState=running", "running"],
    ["ActiveState=activating\nSubState=start", "starting"],
    ["ActiveState=activating\nSubState=auto-restart", "failed"],
    ["ActiveState=failed\nSubState=failed", "failed"],
    ["ActiveState=inactive\nSubState=dead", "stopped"],
    ["ActiveState=deactivating\nSubState=stop-sigterm", "running"],
  ])("reports a unit with %j as %s", (unit, state) => {
    expect(observation(["unit", `LoadState=loaded\n${unit}\n`]).service.state).toBe(state);
  });

  it("describes a running service", () => {
    const unit =
      "NRestarts=2\nMainPID=77\nLoadState=loaded\nActiveState=active\nSubState=running\nUnitFileState=enabled\nNeedDaemonReload=yes\n";
    expect(observation(["unit", unit], ["process", "pid 77\nexe /opt/etcd/etcd\nconfig c0ffee\n"]).service).toEqual({
      installed: true,
      enabled: true,
      needsReload: true,
      state: "running",
      pid: 77,
      config: "c0ffee",
      executable: "/opt/etcd/etcd",
      restarts: 2,
      logTail: [],
    });
  });

  it("shows the last 200 lines of a failed service", () => {
    const log = Array.from({ length: 300 }, (_, index) => `line ${index}`).join("\n");
    const { logTail } = observation(["unit", "LoadState=loaded\nActiveState=failed\n"], ["log", log]).service;
    expect([logTail.length, logTail.at(-1)]).toEqual([200, "line 299"]);
  });

  it("lists each owner of data once", () => {
    expect(observation(["owners", "etcd\nroot\netcd\n"]).dataOwners).toEqual(["etcd", "root"]);
  });

  it("distinguishes absent, empty, unreadable and foreign data from a member's", () => {
    expect(observation().data).toEqual({ kind: "absent" });
    expect(observation(["data folder", "lost+found\n"]).data).toEqual({ kind: "empty" });
    expect(observation(["wal", "W..."], ["data folder", "member\n"]).data).toEqual({
      kind: "member",
      clusterId: "c1",
      memberId: "a1",
    });
    expect(observation(["data folder", "member\n"], ["denied", "/data/member/wal\n"]).data).toEqual({
      kind: "denied",
      path: "/data/member/wal",
    });
    expect(observation(["wal", "garbage"], ["data folder", "member\n"]).data).toEqual({
      kind: "foreign",
      found: ["member"],
    });
    expect(observation(["data other", ""]).data).toEqual({ kind: "foreign", found: ["not a folder"] });
  });

  it("lists foreign files in a member's data folders", () => {
    const data = ["data folder", "fixtures\nlost+found\nmember\npgsql\n"] as [string, string];
    const log = ["waldir folder", "0.tmp\n0-0.wal\n0-0.wal.broken\nbackup\n"] as [string, string];
    expect(observation(["wal", "W..."], data, log).data).toMatchObject({ kind: "member", beside: ["pgsql", "backup"] });
  });

  it("reports the process that listens on a port, if it is known", () => {
    const line =
      "   0: 0100007F:094B 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 4242 1 0 100 0 0 10 0\n";
    expect(observation(["listeners", line], ["owner 4242 77 nginx: worker", ""]).listeners).toEqual([
      { port: 2379, pid: 77, command: "nginx: worker" },
    ]);
    expect(observation(["listeners", line]).listeners).toEqual([{ port: 2379, pid: undefined, command: undefined }]);
  });

  it("reports a lock as held when its holder cannot be parsed", () => {
    expect(observation(["lock", "{broken"]).lock).toMatchObject({ operator: "unknown", pid: 0 });
    expect(parseHolder('{"operator":"ann","pid":7}')).toMatchObject({ operator: "ann", pid: 7, machine: "unknown" });
  });

  it("throws for incomplete output", () => {
    expect(() => parse(output(system))).toThrow(expect.objectContaining({ code: "E_HOST_OUTPUT" }));
    expect(() => parse(Buffer.from("bash: syntax error"))).toThrow(expect.objectContaining({ code: "E_HOST_OUTPUT" }));
  });

  it("throws only QuorateError for arbitrary output", async () => {
    const heads = [
      "system",
      "net",
      "text 0",
      "text 99",
      "stats",
      "link 0",
      "disks",
      "real",
      "mounts",
      "unit",
      "process",
      "log",
      "wal",
      "data folder",
      "listeners",
      "owner 1 2 x",
      "lock",
      "mark 0",
      "manifest 0",
      "files 0",
      "digest 0",
      "clock 17",
      "clock 1763832000123456789",
      "run dead",
      "",
      "__proto__ 0",
    ];
    const section = fc.tuple(
      fc.constantFrom(...heads),
      fc.oneof(
        fc.uint8Array({ maxLength: 80 }).map((bytes) => Buffer.from(bytes).toString("latin1")),
        fc.string(),
        fc.constant("a:b:c:d:/x\n1 2 3 4\nk=v\n{}\n"),
      ),
    );
    await fc.assert(
      fc.property(fc.array(section, { maxLength: 20 }), fc.constantFrom("systemd", "process"), (sections, kind) => {
        try {
          parse(output(system, ...sections), {
            ...question,
            service: { ...question.service, kind: kind },
          });
        } catch (error) {
          expect(error).toBeInstanceOf(QuorateError);
        }
      }),
    );
  });
});

describe("observeScript", () => {
  it("refuses a relative path", () => {
    expect(() => observeScript({ ...question, data: "relative" }, nonce)).toThrow(
      expect.objectContaining({ code: "E_HOST_VALUE" }),
    );
  });

  it("reads only the digest of a key, not its content", () => {
    const script = observeScript(question, nonce);
    expect(script.split("\n").filter((line) => line.includes("key.pem"))).toHaveLength(1);
    expect(script).toContain(`set -- '/pki/live/key.pem'\n${scriptText("host/observe/scripts/digests.sh")}`);
  });
});
