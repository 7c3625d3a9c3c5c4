import { describe, expect, it } from "vitest";
import { formingText } from "../../src/engine/plan/bootstrap.ts";
import { etcdArguments } from "../../src/engine/plan/etcd-arguments.ts";
import { desiredOf, settledSpec } from "../../src/engine/plan/desired.ts";
import { unsettledMember } from "../../src/engine/plan/goal-version.ts";
import { digestOf } from "../../src/base/files/digest.ts";
import { defaultSettings } from "../../src/engine/plan/etcd-settings.ts";
import { compareVersions } from "../../src/base/versions/versions.ts";
import type { MemberSpec, Spec, TlsSpec } from "../../src/cluster-file/spec.ts";
import { sampleSpec, type SampleSpecOptions } from "../fake/sample-spec.ts";
import { otherwise } from "./world-of.ts";

function firstOf(spec: Spec): MemberSpec {
  const [member] = spec.members;
  if (member === undefined) throw new Error("a spec has members");
  return member;
}

describe("etcd's configuration", () => {
  it.each<[string, string, SampleSpecOptions]>([
    ["3.4.23", "3.4.23", {}],
    ["3.5.30", "3.5.30", {}],
    ["3.6.14", "3.6.14", {}],
    ["plaintext", "3.5.30", { tls: false }],
    ["log-folder", "3.5.30", { wal: true }],
    [
      "settings-win",
      "3.5.30",
      { settings: { "experimental-initial-corrupt-check": "false", "quota-backend-bytes": "8589934592" } },
    ],
  ])("consists of these arguments: %s", async (name, version, options) => {
    const spec = sampleSpec(options);
    await expect(`${etcdArguments(spec, firstOf(spec), version).join("\n")}\n`).toMatchFileSnapshot(
      `__golden__/arguments-${name}.txt`,
    );
  });

  it("names the initial members in the file for the first start", () => {
    const spec = sampleSpec();
    expect(formingText(spec, firstOf(spec)).split("\n")).toEqual([
      "ETCD_INITIAL_ADVERTISE_PEER_URLS=https://10.64.3.7:2380",
      "ETCD_INITIAL_CLUSTER=a=https://10.64.3.7:2380,b=https://10.64.3.8:2380,c=https://10.64.3.9:2380",
      "ETCD_INITIAL_CLUSTER_STATE=new",
      "ETCD_INITIAL_CLUSTER_TOKEN=tutorial",
      "",
    ]);
  });

  it("contains the addresses for metrics only when the cluster file has them", () => {
    const spec = sampleSpec();
    const member = { ...firstOf(spec), metrics: ["http://0.0.0.0:2381", "http://[::1]:2381"] };
    const vector = etcdArguments(spec, member, "3.5.30");
    expect(vector).toContain("--listen-metrics-urls=http://0.0.0.0:2381,http://[::1]:2381");
    expect(etcdArguments(spec, firstOf(spec), "3.5.30").join(" ")).not.toContain("metrics-urls");
  });

  it.each([
    ["3.4.45", ["experimental-initial-corrupt-check", "logger", "pre-vote"]],
    ["3.5.0", ["experimental-initial-corrupt-check"]],
    ["3.5.5", ["experimental-compact-hash-check-enabled", "experimental-initial-corrupt-check"]],
  ])("enables by default what etcd %s leaves disabled", (version, names) => {
    expect(Object.keys(defaultSettings(version)).sort()).toEqual(names);
  });

  it("restricts the common name of peers, unless certificates are supplied or any peer is allowed", () => {
    const spec = sampleSpec();
    const restrictsPeers = (part: Partial<TlsSpec>): boolean =>
      etcdArguments({ ...spec, tls: spec.tls && { ...spec.tls, ...part } }, firstOf(spec), "3.5.30").includes(
        "--peer-cert-allowed-cn=tutorial-peer",
      );
    expect([restrictsPeers({}), restrictsPeers({ supplied: {} }), restrictsPeers({ anyPeer: true })]).toEqual([
      true,
      false,
      false,
    ]);
  });

  it("requires no client certificates when the cluster file allows any client", () => {
    const spec = sampleSpec();
    const certificateFlags = (part: Partial<TlsSpec>): string[] =>
      etcdArguments({ ...spec, tls: spec.tls && { ...spec.tls, ...part } }, firstOf(spec), "3.5.30").flatMap(
        (text) => /^--((peer-)?(trusted-ca-file|client-cert-auth|client-crl-file|crl-file))=/.exec(text)?.[1] ?? [],
      );
    const peers = ["peer-trusted-ca-file", "peer-client-cert-auth"];
    expect(certificateFlags({})).toEqual(["trusted-ca-file", "client-cert-auth", ...peers]);
    expect(certificateFlags({ revokes: true })).toContain("client-crl-file");
    expect(certificateFlags({ anyClient: true, revokes: true })).toEqual([...peers, "peer-crl-file"]);
  });

  it("ends with the file's settings, sorted, so that a new version of quorate does not restart members", () => {
    const settings = { "client-crl-file": "/crl", "auto-compaction-retention": "1", "snapshot-count": "5" };
    const spec = sampleSpec({ settings });
    const given = etcdArguments(spec, spec.members[0]!, "3.5.30").map((text) => text.split("=")[0]?.slice(2));
    expect(given.filter((name) => name !== undefined && name in settings)).toEqual(Object.keys(settings).sort());
    expect(given.indexOf("client-crl-file")).toBeGreaterThan(given.indexOf("peer-cert-allowed-cn"));
  });

  it("contains no flag twice", () => {
    for (const version of ["3.4.23", "3.5.2", "3.5.30", "3.6.14"]) {
      const spec = sampleSpec({ settings: { "pre-vote": "false", logger: "zap" } });
      const names = etcdArguments(spec, firstOf(spec), version).map((argument) => argument.replace(/=.*/, ""));
      expect(new Set(names).size).toBe(names.length);
    }
  });
});

describe("the digest of a configuration", () => {
  const digest = (spec: Spec, version = "3.5.30", arch = "amd64"): string =>
    desiredOf(spec, firstOf(spec), version, arch).config;
  const usual = digest(sampleSpec());

  it("is the start of a SHA-256 digest", () => {
    expect(digestOf("")).toBe("e3b0c44298fc1c14");
  });

  it("ends with the CA after the first CA was replaced", () => {
    const anchors = { first: ["one"], trusted: [], signing: [], waiting: [] };
    const after = (desired: string[]): string =>
      digest(settledSpec(sampleSpec(), { hosts: {}, trustAnchors: { ...anchors, desired } }));
    expect([after(["one"]), after(["two"])]).toEqual([usual, `${usual}.two`]);
  });

  it.each<[string, () => string]>([
    ["a setting", () => digest(sampleSpec({ settings: { "heartbeat-interval": "50" } }))],
    ["a version", () => digest(sampleSpec(), "3.5.31")],
    ["TLS", () => digest(sampleSpec({ tls: false }))],
    ["the user", () => digest({ ...sampleSpec(), service: { ...sampleSpec().service, user: "other" } })],
    [
      "a variable",
      () => digest({ ...sampleSpec(), service: { ...sampleSpec().service, environment: { GOGC: "50" } } }),
    ],
    ["a memory limit", () => digest({ ...sampleSpec(), service: { ...sampleSpec().service, memoryMax: 2 ** 30 } })],
  ])("changes with %s", (_, other) => {
    expect(other()).not.toBe(usual);
  });

  it.each<[string, () => string]>([
    ["the other members, which matter only at the first start", () => digest(sampleSpec({ members: 5 }))],
    ["the architecture, with etcd 3.5", () => digest(sampleSpec(), "3.5.30", "arm64")],
    ["the machine on which keys are generated", () => digest(sampleSpec({ keysOn: "host" }))],
  ])("does not change with %s", (_, other) => {
    expect(other()).toBe(usual);
  });

  it("changes with an architecture for which etcd 3.4 needs ETCD_UNSUPPORTED_ARCH", () => {
    const of = (arch: string): string => digest(sampleSpec(), "3.4.23", arch);
    expect([of("ppc64le"), of("")]).toEqual([of("amd64"), of("amd64")]);
    expect(of("arm64")).not.toBe(of("amd64"));
    expect(desiredOf(sampleSpec(), firstOf(sampleSpec()), "3.4.23", "arm64").unit.text).toContain(
      "ETCD_UNSUPPORTED_ARCH=arm64",
    );
  });

  it("is in the environment of the process", () => {
    expect(desiredOf(sampleSpec(), firstOf(sampleSpec()), "3.5.30", "amd64").unit.text).toContain(
      `QUORATE_CONFIG=${usual}`,
    );
  });
});

it("allows etcd to write only to its data and to the folders of its log files", () => {
  const spec = sampleSpec({ settings: { "log-outputs": "stderr,/var/log/etcd/etcd.log" } });
  const { text } = desiredOf(spec, firstOf(spec), "3.5.30", "amd64").unit;
  expect(/^ReadWritePaths=(.*)/m.exec(text)?.[1]?.split(" ")).toEqual(["/var/lib/etcd", "-/var/log/etcd"]);
});

it("sets owners, modes and a unit for systemd or for a plain process", () => {
  const filesOf = (options: SampleSpecOptions): string[] => {
    const spec = sampleSpec(options);
    const { directories, unit } = desiredOf(spec, firstOf(spec), "3.5.30", "amd64");
    const folders = directories.map(({ path, mode, owner, group }) => `${mode} ${owner}:${group} ${path}`);
    const telling = unit.text.split("\n").filter((line) => /^(#!|ReadWritePaths=)/.test(line));
    return [...folders, `${unit.mode} ${unit.path}`, ...telling];
  };
  expect(filesOf({ wal: true })).toEqual([
    "0755 root:root /var/lib/quorate/tutorial",
    "0755 root:root /opt/etcd",
    "0755 root:root /etc/etcd/certificates/tutorial",
    "0700 etcd:etcd /var/lib/etcd",
    "0700 etcd:etcd /var/lib/etcd-wal",
    "0644 /etc/systemd/system/etcd.service",
    "ReadWritePaths=/var/lib/etcd /var/lib/etcd-wal",
  ]);
  const home = "/home/me/tutorial/.quorate/members/a";
  expect(filesOf({ kind: "process", tls: false })).toEqual([
    ...["state", "bin"].map((name) => `0755 me:me ${home}/${name}`),
    ...[`0700 me:me ${home}/data`, `0755 ${home}/run`, "#!/bin/sh"],
  ]);
});

describe("the environment of a member", () => {
  const unit = (spec: Spec, version: string, arch: string): string[] =>
    desiredOf(spec, firstOf(spec), version, arch).unit.text.split("\n");
  const unset = (lines: readonly string[]): string[] =>
    lines.flatMap((line) =>
      line.startsWith("UnsetEnvironment=") ? line.slice("UnsetEnvironment=".length).split(" ") : [],
    );

  it("unsets the variables for proxies and for etcd's settings that the host may set by default", () => {
    const names = unset(unit(sampleSpec(), "3.5.30", "amd64"));
    for (const name of ["HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY", "ALL_PROXY"])
      expect(names).toEqual(expect.arrayContaining([name, name.toLowerCase()]));
    expect(names).toEqual(
      expect.arrayContaining([
        "ETCD_NAME",
        "ETCD_DATA_DIR",
        "ETCD_QUOTA_BACKEND_BYTES",
        "ETCD_CONFIG_FILE",
        "ETCD_PROXY",
      ]),
    );
  });

  it.each([
    ["3.5.30", "amd64"],
    ["3.4.23", "arm64"],
  ])("keeps the variables that the unit and the bootstrap file set (%s, %s)", (version, arch) => {
    const spec = sampleSpec();
    const lines = unit(spec, version, arch);
    const own = lines.flatMap((line) => /^Environment="?([A-Z_]+)=/.exec(line)?.[1] ?? []);
    const bootstrap = desiredOf(spec, firstOf(spec), version, arch).bootstrap.text.trim().split("\n");
    const given = [...own, ...bootstrap.map((line) => line.slice(0, line.indexOf("=")))];
    expect(given.length).toBeGreaterThan(4);
    expect(unset(lines).filter((name) => given.includes(name))).toEqual([]);
  });
});

describe("versions", () => {
  it("are compared as numbers", () => {
    const sorted = ["3.10.0", "3.4.45", "3.5.9", "3.5.30", "3.6.0"].toSorted(compareVersions);
    expect(sorted).toEqual(["3.4.45", "3.5.9", "3.5.30", "3.6.0", "3.10.0"]);
    expect(compareVersions("3.5.30", "3.5.30")).toBe(0);
  });
});

it("reports a listed member that is not in the cluster file as unsettled", () => {
  const unsettled = (listed: "started" | "absent"): string | undefined => {
    const { request, facts } = otherwise({ of: { c: { listed } } });
    return unsettledMember({ ...request, spec: { ...request.spec, members: request.spec.members.slice(0, 2) } }, facts);
  };
  expect([unsettled("started"), unsettled("absent")]).toEqual(["c", undefined]);
});
