/** `recover --gone` with endpoints alone, on real etcd, judged with etcdctl. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { grpcBalancer } from "../support/grpc-balancer.ts";
import { httpStatus } from "../support/http-status.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { until } from "../support/until.ts";

const main = fileURLToPath(new URL("../../dist/cli/main.js", import.meta.url));
const consent = ["--yes", "--name", "etcd"];

/** Its members advertise a URL at which nothing listens, so quorate sees only those whose endpoints it is given. */
let etcd: RealEtcd;

beforeAll(async () => {
  etcd = await realEtcd({
    version: "3.5.30",
    tls: false,
    size: 3,
    args: ["--advertise-client-urls=http://127.0.0.1:1"],
  });
  await etcd.etcdctl("put", "kept", "a value from before");
  // The first member's endpoint is often the only one, and it must do although that member does not lead.
  const second = /^(\w+), started, m2,/m.exec((await atFirst("member", "list")).stdout)?.[1] ?? "";
  expect((await etcd.etcdctl("move-leader", second)).code).toBe(0);
});
afterAll(() => etcd.remove());

const urlOf = (index: number): string => etcd.members[index]?.clientUrl ?? "";
const atFirst: RealEtcd["etcdctl"] = (...args) => etcd.etcdctl(`--endpoints=${urlOf(0)}`, ...args);

const recover = (endpoints: readonly string[], ...args: string[]): ReturnType<typeof quorate> =>
  quorate("recover", "--endpoints", endpoints.join(), ...args);

function quorate(...args: string[]): Promise<{ code: unknown; text: string }> {
  const options = { cwd: etcd.folder, env: { HOME: etcd.folder, QUORATE_FIND: "off" } };
  return new Promise((resolve) => {
    execFile(process.execPath, [main, ...args], options, (error, out, err) =>
      resolve({ code: error?.code ?? 0, text: `${err}${out}`.replaceAll(/\s+/g, " ") }),
    );
  });
}

async function listedNames(): Promise<string[]> {
  const lines = (await atFirst("member", "list")).stdout.trim().split("\n");
  return lines.map((line) => line.split(", ")[2] ?? "").sort();
}

/** @returns its ID */
async function addLearner(peerUrl: string): Promise<string> {
  await until(async () => (await atFirst("member", "add", "new", "--learner", `--peer-urls=${peerUrl}`)).code === 0);
  return /^(\w+), unstarted/m.exec((await atFirst("member", "list")).stdout)?.[1] ?? "";
}

test("a learner that never started is removed by its ID after a snapshot, and the next join works", async () => {
  const id = await addLearner("http://127.0.0.1:2");
  const next = await etcd.newcomer("m4");
  const blocked = await atFirst("member", "add", "m4", "--learner", `--peer-urls=${next.peerUrl}`);
  expect(blocked.stderr).toContain("too many learner");

  const { code, text } = await recover([urlOf(0)], "--gone", id, "--yes");
  expect(code, text).toBe(0);
  expect(readFileSync(/\/\S+\.db/.exec(text)?.[0] ?? "").includes("a value from before")).toBe(true);

  const nextId = await addLearner(next.peerUrl);
  expect(await recover([urlOf(0)], "--gone", id, "--yes")).toEqual({
    code: 0,
    text: expect.stringContaining("no such member"),
  });
  next.start();
  await until(async () => (await atFirst("member", "promote", nextId)).code === 0);
  await etcd.ready();
  expect(await listedNames()).toEqual(["m1", "m2", "m3", "m4"]);
});

test("a voter stays while it answers, and while a peer is connected to it", async () => {
  expect((await recover([urlOf(0), urlOf(1)], "--gone", "m2", ...consent)).text).toMatch(/not gone: it answers/);
  const hidden = await recover([urlOf(0)], "--gone", "m2", ...consent);
  expect(hidden).toEqual({ code: 1, text: expect.stringContaining("m1 is connected to it") });
  expect(await listedNames()).toHaveLength(4);
});

test("a dead voter is removed through one endpoint, and only with the cluster's name", async () => {
  await etcd.members[3]?.kill();
  expect((await recover([0, 1, 2].map(urlOf), "--gone", "m4", "--dry-run")).text).toContain("then 3 of 3 voters");
  expect((await recover([urlOf(0)], "--gone", "m4", "--yes")).text).toContain("E_NOT_CONFIRMED");
  expect((await recover([urlOf(0)], "--gone", "m4", "--yes", "--name", "other")).text).toContain("E_NOT_CONFIRMED");
  expect(await listedNames()).toHaveLength(4);
  const { code, text } = await recover([urlOf(0)], "--gone", "m4", ...consent);
  expect(code, text).toBe(0);
  expect(await listedNames()).toEqual(["m1", "m2", "m3"]);
});

test("without metrics the peer port is asked, the other voters must be seen, and the plan says what it lacks", async () => {
  const balancers = await Promise.all([0, 1].map((index) => grpcBalancer([urlOf(index)])));
  const urls = balancers.map(({ url }) => url);
  try {
    expect((await recover(urls, "--gone", "m3", ...consent)).text).toContain("its peer port answers");
    await etcd.members[2]?.kill();
    await etcd.ready();
    expect((await recover(urls.slice(0, 1), "--gone", "m3", ...consent)).text).toContain("E_NO_SPARE");
    const removed = await recover(urls, "--gone", "m3", ...consent);
    expect(removed).toEqual({ code: 0, text: expect.stringContaining("no metrics show whether a peer is still") });
    expect(await listedNames()).toEqual(["m1", "m2"]);
  } finally {
    for (const balancer of balancers) balancer.close();
  }
});

test("without a quorum the refusal asks for the hosts", async () => {
  await etcd.members[1]?.kill();
  const { code, text } = await recover([urlOf(0), urlOf(1)], "--gone", "m2", ...consent);
  expect(code).toBe(1);
  expect(text).toMatch(/E_NO_QUORUM.*--ssh/);
});

test("doctor leaves a learner that runs and cannot join, and --fix removes it once it has stopped", async () => {
  const other = await realEtcd({ version: "3.4.23", tls: false });
  const endpoints = `--endpoints=${other.members[0]?.clientUrl}`;
  try {
    const late = await other.newcomer("late");
    await other.etcdctl(endpoints, "member", "add", "late", "--learner", `--peer-urls=${late.peerUrl}`);
    late.start(["--initial-cluster-state=new"]);
    await until(async () => (await httpStatus(`${late.peerUrl}/members`, undefined)) === 200);
    expect((await quorate("doctor", endpoints, "--fix", "--yes")).text).toContain(
      `runs at ${late.peerUrl}, but has not joined`,
    );
    await late.kill();
    const { code, text } = await quorate("doctor", endpoints, "--fix", "--yes");
    expect(code, text).toBe(0);
    expect((await other.etcdctl(endpoints, "member", "list")).stdout).toMatch(/^\w+, started, m1, .*\n$/);
  } finally {
    await other.remove();
  }
});
