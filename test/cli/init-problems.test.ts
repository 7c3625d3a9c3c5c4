/** `quorate init` writes no file with a problem, so it names the input at fault, and advice that works without a file. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { quorate } from "./memory-terminal.ts";

let cwd = "";
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "quorate-init-problems-"));
  const hosts = 'NODE_IPS="10.0.0.1 10.0.0.2 10.0.0.3"\n';
  writeFileSync(join(cwd, "two.sh"), 'NODE_IPS="10.0.0.1 10.0.0.2"\n');
  writeFileSync(join(cwd, "root.sh"), `${hosts}ETCD_DATA_DIR=/\n`);
  writeFileSync(join(cwd, "range.sh"), `${hosts}CLUSTER_CIDR=10.0.0.0/33\n`);
});
afterEach(() => rmSync(cwd, { recursive: true, force: true }));

const members = (...addresses: string[]) => addresses.flatMap((address) => ["--member", address]);
const three = members("10.0.0.1", "10.0.0.2", "10.0.0.3");

async function problemsOf(flags: readonly string[]) {
  const { code, out } = await quorate(["init", ...flags, "--json"], { cwd });
  expect([code, existsSync(join(cwd, "cluster.yaml"))]).toEqual([1, false]);
  const problems: Record<string, unknown>[] = JSON.parse(out).problems;
  return problems;
}

test.each([
  ["--name", "E_SPEC", "name", [...three, "--name", "a b"]],
  ["--etcd", "E_RELEASE_VERSION", "etcd.version", [...three, "--etcd", "3.6"]],
  ["--release-from", "E_SPEC_REFERENCE", "release.from", [...three, "--release-from", "none"]],
  ["--ssh-user", "E_SPEC", "ssh.user", [...three, "--ssh-user", "a b"]],
  ["--ssh-port", "E_SPEC", "ssh.port", [...three, "--ssh-port", "x"]],
  ["--ssh-identity", "E_SPEC_REFERENCE", "ssh.identity", [...three, "--ssh-identity", "none"]],
  ["--ssh-jump", "E_SPEC_NAME", "ssh.jump", [...three, "--ssh-jump=-x"]],
  ["--member", "E_SPEC_ADDRESS", "members.etcd-host2.address", members("10.0.0.1", "10.0.0.2", "0.0.0.0")],
  ["--count", "E_SPEC_MEMBERS", "members", ["--hosts", "local", "--count", "2"]],
  ["two.sh", "E_SPEC_MEMBERS", "members", ["--environment", "two.sh"]],
  ["root.sh", "E_SPEC_PATH", "paths.data", ["--environment", "root.sh"]],
  ["range.sh", "E_SPEC", "consumers.cluster-cidr", ["--environment", "range.sh"]],
])("a problem of %s is reported there, as %s", async (where, code, path, flags) => {
  const problems = await problemsOf(flags);
  expect(problems).toMatchObject([{ where, code, path }]);
  expect(problems[0]).not.toHaveProperty("line");
  expect(`${problems[0]?.["message"]} ${problems[0]?.["next"]}`).not.toMatch(/named line|cluster file/);
});

test("a default that a wrong name spoils is not blamed on another input", async () => {
  const problems = await problemsOf([...three, "--name", "a%b"]);
  expect(problems.flatMap(({ where }) => where ?? [])).toEqual(["--name"]);
});

test.each([
  ["one member", members("10.0.0.1")],
  ["four members", [...three, ...members("10.0.0.4")]],
  ["loopback addresses", members("127.0.0.1", "127.0.0.2", "127.0.0.3")],
])("the flag that is advised for %s lets init write the file", async (_, flags) => {
  const [problem] = await problemsOf(flags);
  const advised = /add (--\S+(?: local)?)/.exec(String(problem?.["next"]))?.[1]?.split(" ") ?? [];
  const { code, err } = await quorate(["init", ...flags, ...advised], { cwd });
  expect([code, existsSync(join(cwd, "cluster.yaml"))], err).toEqual([0, true]);
});

test("more than seven members get no flag as advice, since none permits them", async () => {
  const eight = members(...Array.from({ length: 8 }, (_, index) => `10.0.0.${index + 1}`));
  expect(await problemsOf(eight)).toMatchObject([{ where: "--member", next: "use 5: two may fail" }]);
});
