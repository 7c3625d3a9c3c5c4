/** Tunnels through ssh to unreachable ports. The lab tests a real one. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readlink, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import type { SshTarget } from "../../src/adapters/host/ssh/ssh-target.ts";
import { openTunnel, openTunnels, tunnelArguments, type Tunnel } from "../../src/adapters/host/ssh/tunnel.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { fails, fakeSsh, type FakeSsh } from "./fake-ssh.ts";

const target: SshTarget = {
  kind: "ssh",
  host: "db1",
  user: undefined,
  port: undefined,
  identity: undefined,
  jump: "gate",
  ports: "tunnel",
  become: "none",
};
const port = { host: "10.64.3.7", port: 2379 };
let fake: FakeSsh | undefined;
let tunnel: Tunnel | undefined;
afterEach(async () => {
  tunnel?.close();
  await fake?.remove();
});

describe("ssh's arguments for a tunnel", () => {
  const argv = tunnelArguments(
    target,
    [
      ["/t/0", port],
      ["/t/1", { host: "fd00::7", port: 2380 }],
    ],
    { environment: {} },
  ).join(" ");

  it("forward a socket to each port", () => {
    expect(argv).toContain("-L /t/0:10.64.3.7:2379 -L /t/1:[fd00::7]:2380 -J gate -- db1");
  });

  it("do not change host key checking, and do not use shared connections", () => {
    expect(argv).not.toContain("StrictHostKeyChecking");
    expect(argv).toContain("-o ControlPath=none");
    expect(argv).toContain("-o ForwardAgent=no");
  });

  it("end with a remote command that exits when quorate closes the connection", () => {
    expect(argv.endsWith("exec cat >/dev/null")).toBe(true);
  });
});

describe("a tunnel that cannot be opened", () => {
  const refusal = async (ssh: string): Promise<unknown> => {
    fake = await fakeSsh(ssh);
    tunnel = openTunnel("b", target, [port], { environment: fake.environment, program: `${fake.folder}/ssh` });
    return tunnel.pathTo(port).catch((error: unknown) => error);
  };

  it("reports why ssh was refused", async () => {
    expect(await refusal(fails("root@db1: Permission denied (publickey)."))).toMatchObject({ code: "E_SSH_DENIED" });
  });

  it("reports that ssh is not installed", async () => {
    tunnel = openTunnel("b", target, [port], { program: "/nonexistent/ssh" });
    await expect(tunnel.pathTo(port)).rejects.toMatchObject({ code: "E_SSH_MISSING" });
  });

  it("reports that the path of its sockets is too long", async () => {
    const folder = join(await mkdtemp(join(tmpdir(), "quorate-long-")), "x".repeat(90));
    await mkdir(folder);
    const before = process.env["TMPDIR"];
    process.env["TMPDIR"] = folder;
    try {
      tunnel = openTunnel("b", target, [port], { program: "/nonexistent/ssh" });
      await expect(tunnel.pathTo(port)).rejects.toMatchObject({ code: "E_SOCKET_PATH" });
      await expect(tunnel.begin()).rejects.toMatchObject({ code: "E_SOCKET_PATH" });
    } finally {
      if (before === undefined) delete process.env["TMPDIR"];
      else process.env["TMPDIR"] = before;
      await rm(dirname(folder), { recursive: true });
    }
  });

  it("removes the folder that a killed process left, and keeps that of a running one", async () => {
    const space = /\d+/.exec(await readlink("/proc/self/ns/pid"))?.[0];
    const [dead, alive] = [spawnSync("true").pid, process.ppid].map((pid) =>
      join(tmpdir(), `quorate-tunnel-${space}-${pid}-${process.pid}`),
    ) as [string, string];
    await Promise.all([dead, alive].map((folder) => mkdir(join(folder, "s"), { recursive: true })));
    tunnel = openTunnel("b", target, [port]);
    expect([existsSync(dead), existsSync(alive)]).toEqual([false, true]);
    await rm(alive, { recursive: true });
  });

  it("is opened again at the next request", async () => {
    await refusal(fails("ssh: connect to host db1 port 22: Connection refused"));
    await expect(tunnel?.pathTo(port)).rejects.toMatchObject({ code: "E_SSH_REFUSED" });
  });
});

it("opens no tunnel to members that are reachable directly", () => {
  expect(openTunnels(sampleSpec().members)).toBeUndefined();
});
