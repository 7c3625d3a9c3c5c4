import { describe, expect, it } from "vitest";
import {
  renderUnit,
  type UnitValue,
  unitArgument,
  unitAssignment,
} from "../../src/adapters/host/places/systemd/unit.ts";
import { unitLine } from "../../src/adapters/host/places/systemd/unit-lines.ts";

const value: UnitValue = {
  description: "etcd member a of demo",
  user: "etcd",
  group: "etcd",
  execStart: ["/opt/etcd/etcd-v3.5.30/etcd", "--name=a", "--data-dir=/var/lib/etcd"],
  environment: { QUORATE_CONFIG: "c0ffee" },
  bootstrapFile: "/var/lib/quorate/bootstrap.env",
  logFolder: "/mnt/wal/wal",
  unsetEnvironment: ["HTTP_PROXY", "http_proxy", "ETCD_NAME"],
  workingDirectory: "/var/lib/etcd",
  readWritePaths: ["/var/lib/etcd", "/mnt/wal"],
  logFileFolders: [],
  openFiles: 65536,
  memoryMax: undefined,
};

describe("the unit", () => {
  it("has this content", () => {
    expect(renderUnit(value)).toMatchInlineSnapshot(`
      "[Unit]
      Description=etcd member a of demo
      Documentation=https://etcd.io/docs/
      Wants=network-online.target
      After=network-online.target time-sync.target
      RequiresMountsFor=/var/lib/etcd /mnt/wal/wal
      StartLimitIntervalSec=30min
      StartLimitBurst=180
      ConditionPathExistsGlob=|/mnt/wal/wal/*.wal
      ConditionPathExists=|/var/lib/quorate/bootstrap.env

      [Service]
      Type=notify
      NotifyAccess=main
      TimeoutStartSec=infinity
      TimeoutStopSec=30s
      User=etcd
      Group=etcd
      WorkingDirectory=-/var/lib/etcd
      Environment=QUORATE_CONFIG=c0ffee
      EnvironmentFile=-/var/lib/quorate/bootstrap.env
      UnsetEnvironment=HTTP_PROXY http_proxy ETCD_NAME
      ExecCondition=+/bin/sh -c "for file in \\"$$1\\" \\"$$2\\"/*.wal; do test -e \\"$$file\\" && exit 0; done; echo \\"$$2 has no WAL, so etcd is not started\\"; exit 1" sh /var/lib/quorate/bootstrap.env /mnt/wal/wal
      ExecStart=/opt/etcd/etcd-v3.5.30/etcd --name=a --data-dir=/var/lib/etcd
      ExecStartPost=-+/bin/rm -f /var/lib/quorate/bootstrap.env
      Restart=on-failure
      RestartPreventExitStatus=0
      RestartSec=5s

      LimitNOFILE=65536
      LimitCORE=0
      OOMScoreAdjust=-500
      Nice=-5
      IOSchedulingClass=best-effort
      IOSchedulingPriority=0

      UMask=0077
      ProtectSystem=strict
      ReadWritePaths=/var/lib/etcd /mnt/wal
      ProtectHome=read-only
      PrivateTmp=yes
      PrivateDevices=yes
      PrivateUsers=yes
      ProtectHostname=yes
      ProtectClock=yes
      ProtectKernelTunables=yes
      ProtectKernelModules=yes
      ProtectKernelLogs=yes
      ProtectControlGroups=yes
      ProtectProc=invisible
      NoNewPrivileges=yes
      CapabilityBoundingSet=
      AmbientCapabilities=
      RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX
      RestrictNamespaces=yes
      RestrictRealtime=yes
      RestrictSUIDSGID=yes
      RemoveIPC=yes
      LockPersonality=yes
      MemoryDenyWriteExecute=yes
      SystemCallArchitectures=native
      SystemCallFilter=@system-service
      SystemCallFilter=~@privileged @resources
      SystemCallErrorNumber=EPERM
      KeyringMode=private

      [Install]
      WantedBy=multi-user.target
      "
    `);
  });

  it("limits memory only when a limit is set", () => {
    expect(renderUnit(value)).not.toContain("MemoryMax");
    expect(renderUnit({ ...value, memoryMax: 8_589_934_592 })).toContain("\nMemoryMax=8589934592\n");
  });
});

describe("the unit's restrictions on the file system", () => {
  const settings = (change: Partial<UnitValue>): string[] =>
    renderUnit({ ...value, ...change })
      .split("\n")
      .filter((line) => /^(PrivateTmp|ProtectHome|ProtectSystem)=/.test(line));
  const usual = ["ProtectSystem=strict", "ProtectHome=read-only", "PrivateTmp=yes"];
  const but = (line: string): string[] => usual.map((one) => (one.split("=")[0] === line.split("=")[0] ? line : one));

  // For a log in /tmp/etcd-wal or in the file /tmp/etcd.log, the member writes to /tmp.
  it.each(["/tmp", "/tmp/etcd", "/var/tmp", "/var/tmp/etcd"])("allow writing to %s", (path) => {
    expect(settings({ readWritePaths: ["/var/lib/etcd", path] })).toEqual(but("PrivateTmp=no"));
    expect(settings({ logFileFolders: [path] })).toEqual(but("PrivateTmp=no"));
  });

  it.each(["/tmp/bin/etcd", "--cert-file=/tmp/tls/server.pem"])("allow reading %s", (argument) => {
    expect(settings({ execStart: [...value.execStart, argument] })).toEqual(but("PrivateTmp=no"));
  });

  // For the same path, systemd gives the read-only setting priority over ReadWritePaths=.
  it.each([
    ["/home", "ProtectHome=no"],
    ["/root", "ProtectHome=no"],
    ["/run/user", "ProtectHome=no"],
    ["/", "ProtectSystem=full"],
  ])("allow writing directly to %s", (path, line) => {
    expect(settings({ readWritePaths: ["/var/lib/etcd", path] })).toEqual(but(line));
    expect(settings({ logFileFolders: [path] })).toEqual(but(line));
  });

  it.each(["/tmpfs/etcd", "/srv/tmp", "/home/etcd", "/root/etcd", "/run/etcd"])("are unchanged for %s", (path) => {
    expect(settings({ readWritePaths: [path], logFileFolders: [path] })).toEqual(usual);
  });
});

describe("quoting for systemd", () => {
  it.each([
    ["--name=a", "--name=a"],
    ["", '""'],
    ["a b", '"a b"'],
    ["100%", "100%%"],
    ["$HOME", '"$$HOME"'],
    ['say "hi"', '"say \\"hi\\""'],
    ["back\\slash", '"back\\\\slash"'],
    [";", '";"'],
    ["it's", '"it\'s"'],
    ["https://[fd00::7]:2379", '"https://[fd00::7]:2379"'],
  ])("quotes %j as an argument: %s", (text, quoted) => {
    expect(unitArgument(text)).toBe(quoted);
  });

  it("does not escape a dollar sign in an assignment, where systemd does not expand it", () => {
    expect(unitAssignment("A", "$x %")).toBe('"A=$x %%"');
  });

  it.each(["a\nExecStartPre=/bin/evil", "a\0b", "tab\t"])("refuses %j", (text) => {
    for (const write of [unitArgument, unitLine, (each: string) => unitAssignment("A", each)]) {
      expect(() => write(text)).toThrow(expect.objectContaining({ code: "E_HOST_VALUE" }));
    }
  });

  it("refuses a description that ends with a line continuation", () => {
    expect(() => unitLine("etcd\\")).toThrow(expect.objectContaining({ code: "E_HOST_VALUE" }));
  });
});
