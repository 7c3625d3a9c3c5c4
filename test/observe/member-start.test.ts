import { describe, expect, test } from "vitest";
import { renderRunScript } from "../../src/adapters/host/places/process/run-script.ts";
import { unitArgument } from "../../src/adapters/host/places/systemd/unit.ts";
import { versionOfImage } from "../../src/base/versions/image.ts";
import { initialMembers } from "../../src/cluster-file/flags/initial-cluster.ts";
import { foldersOf, settingOf, startIn, startOf, type MemberStart } from "../../src/engine/observe/member-start.ts";
import { etcdManifest } from "../fake/kubeadm/manifests.ts";

const values = (start: MemberStart | undefined): Record<string, string> =>
  Object.fromEntries(Object.entries(start?.flags ?? {}).map(([name, { value }]) => [name, value]));

const unit = (...lines: string[]): string => ["[Service]", ...lines, ""].join("\n");

describe("a manifest", () => {
  const withVariables = (env: string, ...flags: string[]): string =>
    etcdManifest(flags).replace(
      "    name: etcd\n    volumeMounts",
      `    name: etcd\n    env: ${env}\n    volumeMounts`,
    );

  test.each([
    ["a flag in a comment", `# - --name=old\n${etcdManifest(["--name=a # --name=b"])}`],
    ["a flag twice", etcdManifest(["--name=old", "--name=a"])],
    ["a value in the next item", etcdManifest(["--name", "a"])],
    ["one dash", etcdManifest(["-name=a"])],
    ["a second document", `${etcdManifest(["--name=a"])}---\n${etcdManifest(["--name=b"])}`],
    ["a variable of etcd", withVariables("[{ name: ETCD_NAME, value: a }]")],
    ["a reference to a variable", withVariables("[{ name: N, value: a }]", "--name=$(N)")],
    ["a value that only kubelet knows", withVariables("[{ name: IP, valueFrom: {} }]", "--name=a", "--cors=$(IP)")],
  ])("is read as kubelet and etcd read it, with %s", (_, text) => {
    expect(values(startIn(text))).toEqual({ name: "a" });
  });

  test("keeps a reference that is escaped or names no variable", () => {
    const text = withVariables("[{ name: N, value: a }]", "--name=$$(N)-$(M)");
    expect(values(startIn(text))).toEqual({ name: "$(N)-$(M)" });
  });

  test("has the version of etcd's image, not that of a comment or another container", () => {
    const others = "  containers:\n  # image: etcd:3.4.1\n  - image: backup:3.1.0\n";
    expect(startIn(etcdManifest([], "3.6.4").replace("  containers:\n", others)).version).toBe("3.6.4");
  });

  test("has no flags of its own beside a configuration file", () => {
    const start = startIn(etcdManifest(["--name=ignored", "--config-file=/etc/etcd.yaml"]));
    expect(start).toMatchObject({ hasAllFlags: false, version: "3.5.30" });
    expect(start.flags).toEqual({});
  });

  test("tells of data that is on no volume", () => {
    expect(startIn(etcdManifest(["--data-dir", "/data"])).dataInContainer).toBe("/data");
    expect(startIn(etcdManifest(["--data-dir", "/var/lib/etcd"])).dataInContainer).toBeUndefined();
  });
});

describe("what quorate writes", () => {
  const data = `/srv/it's 100% "$HOME" \\ \${X} %H`;
  const argv = ["/opt/etcd/etcd-v3.5.30/etcd", "--name=a", `--data-dir=${data}`];
  const environment = { QUORATE_CONFIG: "abc" };

  test.each([
    ["a unit", unit("Environment=QUORATE_CONFIG=abc", `ExecStart=${argv.map(unitArgument).join(" ")}`)],
    ["a run script", renderRunScript({ execStart: argv, environment, environmentFile: "/b", workingDirectory: "/" })],
  ])("is read back from %s", (_, text) => {
    expect(values(startIn(text))).toEqual({ name: "a", "data-dir": data });
    expect(startIn(text)).toMatchObject({ version: "3.5.30", hasAllFlags: true });
  });

  test("is parsed once", () => {
    expect(startIn(unit("ExecStart=etcd"))).toBe(startIn(unit("ExecStart=etcd")));
  });
});

test.each([
  ["a comment", ["# ExecStart=etcd --name=old", "ExecStart=etcd \\", "#  --name=b \\", "  --name a"]],
  ["a command before it", ["ExecStartPre=/bin/check --name=b", "ExecStart=etcd --name=a"]],
  ["a variable", ["Environment=ETCD_NAME=a", "ExecStart=etcd $MORE"]],
  ["values from elsewhere", ["ExecStart=etcd --data-dir /srv/${DIR} --wal-dir=/srv/%H --cors $C --name=a"]],
  ["a launcher", ["ExecStart=/usr/bin/ionice -c2 -n0 /usr/bin/etcd --name=a"]],
  ["a shell", ['ExecStart=/bin/sh -c "GOMAXPROCS=$(nproc) /usr/bin/etcd --name=a"']],
  ["a shell that computes", ['ExecStart=/bin/sh -ec "cd /; exec etcd --name=a --cors=$(cat /c)"']],
])("somebody else's unit is read with %s", (_, lines) => {
  expect(values(startIn(unit(...lines)))).toEqual({ name: "a" });
  expect(startIn(unit(...lines)).hasAllFlags).toBe(false);
});

describe("the next start of a member", () => {
  const member = { paths: { unit: "/u" } };
  const texts = { "/u": unit("ExecStart=etcd --name=text --data-dir=/d/ --wal-dir=") };
  const next = { arguments: ["etcd"], environment: { ETCD_NAME: "file", ETCD_CORS: "%H" }, configuration: undefined };

  test("is the definition of its place, with or without a text", () => {
    const definition = { settings: { name: "place" }, version: "3.6.1" };
    expect(settingOf(member, { texts, definition }, "name")).toBe("place");
    expect(startOf(member, { texts: {}, definition })).toMatchObject({ version: "3.6.1", hasAllFlags: true });
  });

  test("has what the drop-ins and files of a unit add", () => {
    expect(values(startOf(member, { texts, foreignStart: { running: undefined, next } }))).toEqual({ name: "file" });
  });

  test("has its directories as the cluster file spells them", () => {
    expect(foldersOf(member, { texts })).toEqual(["/d", undefined]);
  });

  test("is unknown without a host or a definition", () => {
    expect([startOf(member, undefined), startOf(member, { texts: {} })]).toEqual([undefined, undefined]);
  });
});

test.each([
  ["registry.example:5000/etcd:v3.5.21", "3.5.21"],
  ["etcd:3.5.21-0@sha256:ab", "3.5.21"],
  ["etcd:3.5", undefined],
  ["etcd:latest", undefined],
])("the version of the image %s is %s", (image, version) => {
  expect(versionOfImage(image)).toBe(version);
});

test("an initial cluster has one member for each name, with all its URLs", () => {
  expect(initialMembers("a=http://a:1,b=http://b:1?x=y,, a= http://a:2,c,")).toEqual([
    { name: "a", peerUrls: ["http://a:1", "http://a:2"] },
    { name: "b", peerUrls: ["http://b:1?x=y"] },
    { name: "c", peerUrls: [""] },
  ]);
  expect(initialMembers(undefined)).toEqual([]);
});
