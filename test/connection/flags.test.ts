/** Which cluster a command line names. Nothing is dialled. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { Command } from "commander";
import { describe, expect, it, onTestFinished } from "vitest";
import { accessFlagsOf, declareConnection } from "../../src/cli/connection/flags.ts";
import { withEtcdctlHabits } from "../../src/cli/connection/words.ts";
import { openSession, type CommonOptions } from "../../src/cli/session.ts";
import { contextOf } from "../../src/cli/world.ts";
import { connectionFlags } from "../../src/cluster-file/connection.ts";
import { collect } from "../cli/fake-terminal.ts";
import { parse, quorate } from "../cli/memory-terminal.ts";

interface Setting {
  readonly env?: Readonly<Record<string, string>>;
  readonly files?: Readonly<Record<string, string>>;
  readonly typed?: string;
}

function folderWith(files: Setting["files"] = {}): string {
  const folder = mkdtempSync(join(tmpdir(), "quorate-flags-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text, { mode: 0o600 });
  return folder;
}

function sessionFor(line: string, { env = {}, files, typed }: Setting = {}) {
  const argv = ["health", ...line.split(" ").filter((word) => word !== "")];
  const command = declareConnection(new Command().exitOverride().option("-f, --file <path>"));
  command.parse(withEtcdctlHabits(argv).slice(1), { from: "user" });
  const err = collect();
  const input = new PassThrough();
  input.write(`${typed}\n`);
  const streams = { out: collect().stream, err: err.stream, in: input };
  const terminal = {
    ...streams,
    env,
    cwd: folderWith(files),
    interactive: typed !== undefined,
    colour: false,
    width: 200,
  };
  const session = openSession(terminal, { ...command.opts<CommonOptions>(), access: accessFlagsOf(command) }, argv);
  return { session, err: err.text };
}

async function read(line: string, setting?: Setting) {
  const { session, err } = sessionFor(line, setting);
  const connection = await contextOf(session).readConnection();
  return { connection, urls: connection.members.map(({ client }) => client.url), err: err() };
}

const clusterFile = { "cluster.yaml": "name: mine\nallow-single: true\nmembers: { a: 10.0.0.1 }\n" };
const variable = { ETCDCTL_ENDPOINTS: "variable:1" };

describe("the cluster", () => {
  it.each<[string, Setting, string, string]>([
    ["", { env: variable }, "http://variable:1", "http://variable:1 (from ETCDCTL_ENDPOINTS)"],
    ["--endpoints flag:1", { env: variable }, "http://flag:1", "http://flag:1 (from --endpoints)"],
    [
      "--endpoints flag:1",
      { files: clusterFile },
      "http://flag:1",
      "http://flag:1 (from --endpoints, not cluster.yaml)",
    ],
    [
      "--endpoints flag:1",
      { env: { QUORATE_FILE: "other.yaml" } },
      "http://flag:1",
      "http://flag:1 (from --endpoints)",
    ],
    [
      "--endpoints flag:1",
      { env: { ETCDCTL_DISCOVERY_SRV: "." } },
      "http://flag:1",
      "http://flag:1 (from --endpoints)",
    ],
    ["--cacert ca.pem", {}, "https://127.0.0.1:2379", "https://127.0.0.1:2379 (from etcdctl's default)"],
    [
      "",
      { env: variable, files: clusterFile },
      "https://10.0.0.1:2379",
      "mine at https://10.0.0.1:2379 (from cluster.yaml, not ETCDCTL_ENDPOINTS)",
    ],
    [
      "",
      { files: { "cluster.yaml": "endpoints: small:1\n" } },
      "http://small:1",
      "etcd at http://small:1 (from cluster.yaml)",
    ],
  ])("of `%s` with %j is %s, and is named", async (line, setting, url, named) => {
    expect(await read(line, setting)).toMatchObject({ urls: [url], err: `Cluster: ${named}\n` });
  });

  it("of a cluster file takes nothing from variables, and is not named beside its own endpoints", async () => {
    const env = { ETCDCTL_ENDPOINTS: "https://10.0.0.1:2379", ETCDCTL_USER: "app", ETCDCTL_DIAL_TIMEOUT: "soon" };
    const { connection, err } = await read("", { env, files: clusterFile });
    expect([connection.login, connection.timeouts, err]).toEqual([undefined, undefined, ""]);
  });

  it.each<[string, Setting, RegExp]>([
    ["", {}, /there is no file cluster.yaml/],
    ["-f other.yaml", { env: variable }, /there is no file other.yaml/],
    ["-f cluster.yaml --endpoints a:1", { files: clusterFile }, /--endpoints and --file exclude each other/],
    ["--cacert ca.pem", { files: clusterFile }, /--cacert does not apply to the cluster of a file/],
    ["--endpoints a:1 --cert=", {}, /--cert is empty/],
    ["--endpoints a:1 --password p", {}, /a password is given, but no user/],
    ["--endpoints a:1 --user root", {}, /there is no terminal/],
    ["--endpoints a:1 --user root:", {}, /the password of root is empty/],
    ["--endpoints a:1,", {}, /endpoint number 2/],
    ["", { env: { ...variable, ETCDCTL_DIAL_TIMEOUT: "soon" } }, /ETCDCTL_DIAL_TIMEOUT cannot be "soon"/],
  ])("of `%s` with %j is refused", async (line, setting, message) => {
    await expect(read(line, setting)).rejects.toThrow(message);
  });
});

it("adds up repeated endpoints, and reads the times of flags and variables", async () => {
  const env = { ETCDCTL_COMMAND_TIMEOUT: "1m30s", ETCDCTL_DIAL_TIMEOUT: "9s", ETCDCTL_CERT: "" };
  const { urls, connection } = await read("--endpoints a:1,b:1 --endpoints c:1 --dial-timeout 500ms", { env });
  expect(urls).toEqual(["http://a:1", "http://b:1", "http://c:1"]);
  expect(connection.timeouts).toEqual({ dialMs: 500, commandMs: 90_000 });
});

describe("the password", () => {
  it.each<[string, Setting, string, string]>([
    ["--user root:se:cret", {}, "root", "se:cret"],
    ["--user a:b --password secret", {}, "a:b", "secret"],
    ["--user root:secret", { env: { ETCDCTL_PASSWORD: "other" } }, "root", "secret"],
    [
      "--user root --password-file p",
      { files: { p: "secret\r\n" }, env: { ETCDCTL_PASSWORD: "other" } },
      "root",
      "secret",
    ],
    ["--user root", { typed: "secret" }, "root", "secret"],
    ["", { env: { ETCDCTL_USER: "root", QUORATE_PASSWORD_FILE: "p" }, files: { p: "secret" } }, "root", "secret"],
  ])("of `%s` with %j belongs to %s, and is in no output or advice", async (line, setting, name, password) => {
    const { connection, urls, err } = await read(`--endpoints a:1 ${line}`, setting);
    expect([connection.login?.user?.name, connection.login?.user?.password.reveal()]).toEqual([name, password]);
    expect(urls).toEqual(["http://a:1"]);
    expect(`${err}${connectionFlags(connection)}${JSON.stringify(connection)}`).not.toContain("cret");
  });

  it("is asked for once, although a verb opens two contexts", async () => {
    const { session, err } = sessionFor("--user root", { files: clusterFile, typed: "secret" });
    await contextOf(session).readSpec();
    expect((await contextOf(session).readSpec()).login?.user?.password.reveal()).toBe("secret");
    expect(err()).toBe("Password of the user root: \n");
  });

  it.each([
    ["--user root:secret", "--user 'root:[redacted]'"],
    ["--user=root:secret", "'--user=root:[redacted]'"],
    ["--user root --password secret", "--user root --password '[redacted]'"],
    ["--password --a=secret", "--password '[redacted]'"],
    ["--password=secret", "'--password=[redacted]'"],
  ])("of `%s` is not in the command for locks and journals", (line, shown) => {
    expect(sessionFor(line).session.command).toBe(`quorate health ${shown}`);
  });

  it.each([
    "health --password secret1 --password secret2",
    "health --user a:secret1 --user a:secret2",
    "explain --password=secret",
    "backup --here --user root:secret",
    "keys get --here --user root:secret",
    "health --here --password=secret",
    "health -- --user root:secret",
    "health --endpoints https://root:secret@a:1",
  ])("is not in the error for `%s`", async (line) => {
    const { code, err } = await quorate([...line.split(" "), "--verbose"]);
    expect(code).toBe(1);
    expect(err).toContain("E_USAGE");
    expect(err).not.toContain("secret");
  });
});

it("advice repeats the flags, and the endpoints of the variable", async () => {
  const line = "--cacert ca.pem --insecure-transport=false --user root:secret --command-timeout 1m";
  expect(connectionFlags((await read(line, { env: variable })).connection)).toBe(
    " --endpoints variable:1 --cacert ca.pem --insecure-transport=false --command-timeout 60s --user root",
  );
});

it.each([
  ["--endpoints a:1 --cluster -f x health -w", "-f x health -w --endpoints a:1 --cluster=true"],
  ["backup --insecure-skip-tls-verify verify 1", "backup --insecure-skip-tls-verify=true verify 1"],
  ["--user a keys get -- --cluster", "keys get --user a -- --cluster"],
  ["backup schedule --user --show", "backup schedule --user --show"],
])("`%s` is parsed as `%s`", (typed, parsed) => {
  expect(withEtcdctlHabits(typed.split(" ")).join(" ")).toBe(parsed);
});

it.each(["backup schedule --user", "backup --user schedule"])("`%s` takes no user of etcd", async (line) => {
  await expect(parse(line.split(" "))).resolves.toBeUndefined();
});

it.each<[string, Setting, string]>([
  ["logs a --endpoints a:1", {}, "E_NEEDS_HOSTS"],
  ["logs a", { env: variable }, "E_NO_FILE"],
  ["logs a", { files: { "cluster.yaml": "endpoints: a:1\n" } }, "E_NEEDS_HOSTS"],
])("`%s` with %j says that it needs hosts", async (line, { env = {}, files }, errorCode) => {
  const { code, err } = await quorate(line.split(" "), { env, cwd: folderWith(files), width: 200 });
  expect(code).toBe(1);
  expect(err.split("\n")[0]).toContain(errorCode);
  expect(err).toContain("this needs the members' hosts, not only endpoints");
});
