/** Real drop-ins on the disk → the script that reads them → what they override in quorate's unit. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { inspect } from "node:util";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { Reachable } from "../../src/adapters/host/host.ts";
import { Sections, sectionsOf } from "../../src/adapters/host/observe/observe-sections.ts";
import { ownStartIn } from "../../src/adapters/host/places/systemd/own-start.ts";
import { scriptText, shellScript } from "../../src/adapters/host/shell-script.ts";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import { differencesText } from "../../src/engine/observe/override-reports.ts";
import { overridesOf, type Override } from "../../src/engine/observe/overrides.ts";
import { questionAbout } from "../../src/engine/observe/question.ts";
import { desiredOf } from "../../src/engine/plan/desired.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const sample = sampleSpec({ tls: false });
const spec = { ...sample, service: { ...sample.service, environment: { GOGC: "50" } } };
const member = memberNamed(spec, "a");
const { text } = desiredOf(spec, member, "3.5.30", "amd64").unit;
const [, command = ""] = /^ExecStart=(.*)$/m.exec(text) ?? [];
const bare = await new FakeWorld(spec).session().host("a").observe(questionAbout(member, spec.service));

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-drop-ins-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** @param files by relative path; those that end in .conf are drop-ins. DIR stands for their directory */
function hostWith(files: Readonly<Record<string, string | null>>): Reachable {
  for (const [name, content] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    if (content === null) symlinkSync("/dev/null", path);
    else writeFileSync(path, content.replaceAll("DIR", folder));
  }
  const paths = Object.keys(files).flatMap((name) => (name.endsWith(".conf") ? [join(folder, name)] : []));
  const script = [
    shellScript("host/observe/scripts/begin.sh", ["'nonce'"]),
    scriptText("host/places/systemd/drop-ins.sh"),
    'print_drop_ins "$UNIT" "$STATE"',
  ];
  const state = `LoadState=loaded\nDropInPaths=${paths.join(" ")}\nMainPID=0`;
  const env = { PATH: process.env["PATH"], UNIT: "quorate-test", STATE: state };
  const { stdout, stderr } = spawnSync("sh", ["-c", script.join("\n")], { env });
  expect(stderr.toString()).toBe("");
  if (bare.reach !== "reachable") throw bare.error;
  return { ...bare, ...ownStartIn(new Sections(sectionsOf(stdout, "nonce"))) };
}

const overridesBy = (files: Readonly<Record<string, string | null>>): readonly Override[] =>
  overridesOf({ ...member, unit: "quorate-test" }, hostWith(files), { text, version: "3.5.30" }).next;
const service = (...lines: readonly string[]): string => ["[Service]", ...lines].join("\n");
const starting = (line: string): string => service("ExecStart=", `ExecStart=${line}`);

test.each([
  ["a variable that the unit unsets", service("Environment=ETCD_LOG_LEVEL=debug"), []],
  ["a bootstrap variable, which quorate's file overrides", service("Environment=ETCD_INITIAL_CLUSTER=x"), []],
  ["a further variable", service("Environment=GOMAXPROCS=2"), []],
  ["a flag with its default value", starting(`${command} --max-wals 5`), []],
  ["a launcher", starting(`/usr/bin/nice -n 1 ${command}`), []],
  ["a limit", service("LimitNOFILE=9"), ["quiet LimitNOFILE="]],
  ["a variable of the cluster file", service("Environment=GOGC=off"), ["setting $GOGC"]],
  ["the restarts", service("Restart=no"), ["setting Restart="]],
  ["a variable that counts", service("UnsetEnvironment=", "Environment=ETCD_LOG_LEVEL=debug"), ["setting --log-level"]],
  ["a flag from a variable", `${starting(`${command} $MORE`)}\nEnvironment=MORE=--max-wals=9`, ["setting --max-wals"]],
  ["a variable from env", starting(`/usr/bin/env ETCD_FORCE_NEW_CLUSTER=1 ${command}`), ["vital --force-new-cluster"]],
  ["a configuration file", starting(`${command} --config-file /etc/etcd.yaml`), ["vital --config-file"]],
  ["a script", starting("/usr/local/bin/start-etcd"), ["vital program"]],
  ["the user", service("User=root"), ["vital User="]],
  ["the digest", service("Environment="), ["setting $GOGC", "vital $QUORATE_CONFIG"]],
  ["the removal of the bootstrap settings", service("ExecStartPost="), ["vital ExecStartPost="]],
  ["a file that only systemd finds", service("EnvironmentFile=-/etc/etcd/%H"), ["setting EnvironmentFile="]],
])("a drop-in with %s", (_, dropIn, expected) => {
  expect(overridesBy({ "a.conf": dropIn }).map(({ kind, name }) => `${kind} ${name}`)).toEqual(expected);
});

test("a drop-in that drops quorate's bootstrap settings is vital", () => {
  const overrides = overridesBy({ "a.conf": service("EnvironmentFile=") });
  expect(overrides).toHaveLength(4);
  expect(overrides.every(({ kind, name }) => kind === "vital" && name.startsWith("--initial-"))).toBe(true);
});

test.each(["DIR/env/1", "-DIR/env/*", "DIR/%p"])("the environment file %s is read", (path) => {
  const variables = "ETCD_INITIAL_CLUSTER_STATE=new";
  const files = { "a.conf": service(`EnvironmentFile=${path}`), "env/1": variables, "quorate-test": variables };
  expect(overridesBy(files)).toMatchObject([{ name: "--initial-cluster-state", found: "new", kind: "vital" }]);
});

test("an optional environment file that is missing changes nothing", () => {
  expect(overridesBy({ "a.conf": service("EnvironmentFile=-DIR/none") })).toEqual([]);
});

test("each difference names the drop-in that has the last word, in the order of the file names", () => {
  const files = { "x/20.conf": service("Restart=always"), "y/10.conf": service("Restart=no", "Group=root") };
  expect(overridesBy(files).map(({ path, found }) => [path.replace(folder, ""), found])).toEqual([
    ["/y/10.conf", "root"],
    ["/x/20.conf", "always"],
  ]);
});

test("a link to /dev/null hides a later drop-in of its name", () => {
  expect(overridesBy({ "etc/a.conf": null, "usr/a.conf": service("Restart=no") })).toEqual([]);
});

test("no secret is in the observation or in a difference", () => {
  const flags = "--discovery-password=hunter2 --token=hunter2 --cors=https://ops:hunter2@example.org";
  const dropIn = `${starting(`${command} ${flags}`)}\nEnvironment=GOGC=hunter2\nEnvironmentFile=DIR/env`;
  const host = hostWith({ "a.conf": dropIn, env: "HTTPS_PROXY=http://ops:hunter2@proxy.invalid" });
  const { next } = overridesOf(member, host, { text, version: "3.5.30" });
  expect(next).toHaveLength(4);
  const printed = [JSON.stringify([host, next]), inspect(host, { depth: null }), differencesText(next)];
  expect(printed.join()).not.toContain("hunter2");
});
