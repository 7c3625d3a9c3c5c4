import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { QuorateErrors } from "../../src/base/errors/errors.ts";
import { specBehind, type Connection } from "../../src/cluster-file/connection.ts";
import { readConnectionText } from "../../src/cluster-file/load-connection.ts";
import { quorate } from "../cli/memory-terminal.ts";

const read = (text: string, cwd = "/etc/q"): Connection =>
  readConnectionText(text, { file: "prod.yaml", cwd, env: { HOST: "b" } }).connection;

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "quorate-connection-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

it("reads endpoints, a login and the sections for serve", () => {
  const connection = read(`name: prod
endpoints: [a:2379, "\${HOST}:2379"]
cacert: ca.pem
command-timeout: 10s
backup: { to: vault, every: 1h }
`);
  expect(specBehind(connection)).toBeUndefined();
  expect(connection).toMatchObject({
    name: "prod",
    members: [{ client: { url: "https://a:2379" } }, { client: { url: "https://b:2379" } }],
    login: { ca: "/etc/q/ca.pem" },
    timeouts: { commandMs: 10_000 },
    backup: { to: [{ path: "/etc/q/vault" }], everyMs: 3_600_000 },
    records: "/etc/q/.quorate/prod",
    words: ["-f", "prod.yaml"],
  });
});

it("takes the value of ETCDCTL_ENDPOINTS as it is", () => {
  expect(read("endpoints: a:1, b:1").members.map(({ name }) => name)).toEqual(["a:1", "b:1"]);
});

it.each([
  ["endpoints: []", "1 E_SPEC: 0 endpoints are listed"],
  ["endpoints:\n  - a:1\n  - b", "3 E_SPEC_URL: this is not a host with a port"],
  ["endpoints: https://root:secret@a:1", "1 E_SPEC_URL: this is not a host with a port"],
  ["endpoints: [a:1, A:1]", "1 E_SPEC_DUPLICATE: the endpoint a:1 is listed twice"],
  ["endpoints: a:1\ncert: a.pem", "2 E_SPEC_MISSING: `cert` needs `key`"],
  ["endpoints: a:1\nuser: root", "2 E_SPEC_MISSING: `user` needs `password-file`"],
  ["endpoints: a:1\nuser: root:secret", "2 E_SPEC: this file must not contain a password"],
  ["endpoints: a:1\npassword: secret", "2 E_SPEC_UNKNOWN: there is no field `password` here"],
  ["endpoints: a:1\ndial-timeout: 0s", "2 E_SPEC: this time is out of range"],
  ["endpoints: a:1\nname: a/b", '2 E_SPEC_NAME: the cluster cannot be called "a/b"'],
  ["endpoints: a:1\nbackup: { every: 1ms }", "2 E_SPEC: this is too short"],
  ["endpoints: a:1\nbackup: { ca-key: true }", "2 E_SPEC_UNKNOWN: there is no field `ca-key` here"],
])("refuses %j with its line", async (text, expected) => {
  const { problems }: QuorateErrors = await (async () => read(text))().catch((error) => error);
  expect(problems.map(({ details, code, message }) => `${details.line} ${code}: ${message}`)).toEqual([expected]);
  expect(JSON.stringify(problems)).not.toContain("secret");
});

it("uses a changed password, and the last one while its file is missing", () => {
  const folder = newFolder();
  const password = read("endpoints: a:1\nuser: root\npassword-file: p", folder).login?.user?.password;
  expect(() => password?.reveal()).toThrow("gives no password");
  for (const text of ["first", "second"]) {
    writeFileSync(join(folder, "p"), `${text}\n`);
    expect(password?.reveal()).toBe(text);
  }
  rmSync(join(folder, "p"));
  expect(password?.reveal()).toBe("second");
});

it("init writes the flags and variables, but no password", async () => {
  const cwd = newFolder();
  writeFileSync(join(cwd, "p"), "secret\n", { mode: 0o600 });
  const line = "init --name prod --endpoints a:1,[::1]:2 --password-file p --insecure-skip-tls-verify";
  const { code, err } = await quorate(line.split(" "), {
    cwd,
    env: { ETCDCTL_USER: "root", ETCDCTL_DIAL_TIMEOUT: "500ms" },
  });
  expect(code, err).toBe(0);
  const text = readFileSync(join(cwd, "cluster.yaml"), "utf8");
  expect(text.replaceAll(/^#.*\n/gm, "").trim()).toBe(`name: prod
endpoints:
  - https://a:1
  - "https://[::1]:2"
insecure-skip-tls-verify: true
user: root
password-file: ${cwd}/p
dial-timeout: 0.5s`);
  expect(read(text.replaceAll(/^# (backup| {2})/gm, "$1")).backup?.keep).toEqual({ last: 24, daily: 7 });
});

it.each([
  ["--kube shop/etcd --context prod", { kube: "shop/etcd", context: "prod" }],
  ["--container db1/etcd --helper-image alpine:3", { container: ["db1/etcd"], helperImage: "alpine:3" }],
])("`init %s` writes where to look, and no endpoints", async (line, sought) => {
  const cwd = newFolder();
  const { code, err } = await quorate(["init", ...line.split(" ")], { cwd });
  expect(code, err).toBe(0);
  expect(read(readFileSync(join(cwd, "cluster.yaml"), "utf8"))).toMatchObject({ sought, members: [] });
});

it.each([
  ["--kube", "must name the namespace"],
  ["--endpoints a:1 --user root:secret", "a connection file cannot hold a password"],
  ["--endpoints a:1 --hosts local", "--hosts is for a cluster that quorate builds"],
  ["--endpoints a:1 --cacert missing.pem", "E_TLS_FILE"],
  ["--cacert ca.pem", "none is named"],
])("`init %s` writes nothing", async (line, message) => {
  const cwd = newFolder();
  const { code, err } = await quorate(["init", ...line.split(" ")], { cwd, width: 200 });
  expect([code, err]).toEqual([1, expect.stringContaining(message)]);
  expect(() => readFileSync(join(cwd, "cluster.yaml"))).toThrow("ENOENT");
});
