import { describe, expect, it } from "vitest";
import { openSshHost } from "../../src/adapters/host/ssh/ssh-host.ts";
import { sshDestination, type SshTarget } from "../../src/adapters/host/ssh/ssh-target.ts";
import { sshLimits } from "../../src/adapters/host/ssh/ssh-config.ts";
import { remoteCommand } from "../../src/adapters/host/shell-loop.ts";

const target: SshTarget = {
  kind: "ssh",
  host: "db1",
  user: undefined,
  port: undefined,
  identity: undefined,
  jump: undefined,
  ports: "direct",
  become: "none",
};

describe("the ssh command line", () => {
  it("contains only the destination by default", () => {
    expect(sshDestination(target, {})).toEqual(["--", "db1"]);
  });

  it("contains the user, port, key and jump host from the cluster file", () => {
    const all = { ...target, user: "ann", port: 2222, identity: "/home/ann/.ssh/k", jump: "bob@gate:22" };
    expect(sshDestination(all, {})).toEqual([
      "-l",
      "ann",
      "-p",
      "2222",
      "-i",
      "/home/ann/.ssh/k",
      "-J",
      "bob@gate:22",
      "--",
      "db1",
    ]);
  });

  it("contains the configuration file from QUORATE_SSH_CONFIG", () => {
    expect(sshDestination(target, { QUORATE_SSH_CONFIG: "/x/config" })).toEqual(["-F", "/x/config", "--", "db1"]);
  });

  it("does not weaken host key checking, and disables forwarding", () => {
    const limits = sshLimits(10).join(" ");
    expect(limits).not.toContain("StrictHostKeyChecking");
    expect(limits).toContain("-o ForwardAgent=no -o ForwardX11=no -o ClearAllForwardings=yes");
  });

  it.each(["-oProxyCommand=reboot", "", "a b", "$(id)", "a;b", "a\nb", "`x`"])("refuses %j as a host", (host) => {
    expect(() => openSshHost("a", { ...target, host }, { state: "/s", readIdentity: () => undefined })).toThrow(
      expect.objectContaining({ code: "E_HOST_VALUE" }),
    );
  });

  it.each(["fe80::1%eth0", "10.64.3.7", "db1.example.com", "my_alias", "[fd00::7]"])("accepts %s as a host", (host) => {
    expect(sshDestination({ ...target, host }, {})).toEqual(["--", host]);
  });
});

describe("the remote command", () => {
  it.each(["none", "sudo", "sudo-password"] as const)("has the same meaning in bash, fish and csh (%s)", (become) => {
    const command = remoteCommand("00ff", become);
    expect(command).not.toMatch(/[!\\\n]/);
    expect(command.split("'")).toHaveLength(become === "none" ? 3 : 5);
  });

  it("runs only a shell with sudo", () => {
    expect(remoteCommand("00ff", "sudo")).toContain('exec env LC_ALL=C sudo -n -- /bin/sh -c "$1"');
  });
});
