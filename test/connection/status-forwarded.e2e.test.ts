/** `status` and `advise` of real members whose advertised URLs cannot be dialled, as behind a forwarded port. */
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { answers } from "../cli/output.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { freePorts } from "../support/free-ports.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { tcpBalancer } from "../support/tcp-balancer.ts";

const quotas = [100, 200, 300].map((mebibytes) => String(mebibytes * 2 ** 20));

let etcd: RealEtcd;
let endpoints: string[];
let closed: string;
/** Of m1, m2 and m3, by etcdctl. */
let ids: string[];

beforeAll(async () => {
  etcd = await realEtcd({ version: "3.5.30", size: 3, tls: false, start: false });
  endpoints = etcd.members.map(({ clientUrl }) => new URL(clientUrl).host);
  const [nobody, other] = await freePorts(2);
  closed = `127.0.0.1:${other}`;
  // m2 advertises the address of m1, as all members do that advertise localhost.
  const advertised = [`127.0.0.1:${nobody}`, endpoints[0], `127.0.0.1:${nobody}`];
  for (const [index, member] of etcd.members.entries())
    member.start([`--advertise-client-urls=http://${advertised[index]}`, `--quota-backend-bytes=${quotas[index]}`]);
  await etcd.ready();
  const rows = (await etcd.etcdctl("endpoint", "status")).stdout.trim().split("\n");
  ids = rows.map((row) => row.split(", ")[1] ?? "");
});
afterAll(() => etcd.remove());

const run = (verb: string, list: string | undefined, ...more: string[]) =>
  quorate([verb, "--endpoints", list ?? "", ...more], { cwd: etcd.folder, env: { HOME: etcd.folder } });

async function status(list: string | undefined) {
  const { code, out } = await run("status", list, "--json");
  return { code, ...answers.status.parse(JSON.parse(out)) };
}

const advice = async (list: string | undefined) =>
  answers.advise.parse(JSON.parse((await run("advise", list, "--json")).out)).advice;

const eventually: typeof expect.poll = (read) => expect.poll(read, { timeout: 60_000, interval: 500 });

it("members that no endpoint leads to are not seen, and the cluster is not degraded by that", async () => {
  await eventually(async () => (await status(endpoints[0])).verdict.state).toBe("healthy");
  const { code, members, verdict } = await status(endpoints[0]);
  expect(code).toBe(0);
  expect(members.map(({ member, memberId, unseen, dbSizeQuota }) => [member, memberId, unseen, dbSizeQuota])).toEqual([
    ["m1", ids[0], undefined, quotas[0]],
    ["m2", ids[1], "connected", null],
    ["m3", ids[2], "connected", null],
  ]);
  expect(verdict.summary).toContain("m2 and m3 were not seen");
});

it("the text names what was not seen and what needs hosts, within 80 columns", async () => {
  const { out } = await run("status", endpoints[0]);
  expect(out).toMatch(/^m1 .* 100 MiB /m);
  expect(out).toMatch(/^m2: not seen, but connected to its peers/m);
  expect(out).toMatch(/^Not checked: .* need a cluster file and its hosts\.$/m);
  expect(out.split("\n").filter((line) => line.length > 80)).toEqual([]);
});

it("two endpoints of one member are one row, and an endpoint that does not answer is no voter", async () => {
  const twice = endpoints[0]?.replace("127.0.0.1", "localhost");
  const { code, members, verdict } = await status([...endpoints, twice, closed].join(","));
  expect(members.map(({ member }) => member)).toEqual(["m1", "m2", "m3", closed]);
  expect(verdict).toMatchObject({ state: "degraded", quorum: { voters: 3, live: 3 } });
  expect(code).toBe(1);
});

it("behind a balancer, a member gets its own quota", async () => {
  const balancer = await tcpBalancer(endpoints.map((endpoint) => Number(endpoint.split(":")[1])));
  onTestFinished(() => balancer.close());
  const { members } = await status(`127.0.0.1:${balancer.port}`);
  const seen = members.filter(({ unseen }) => unseen === undefined);
  expect(seen.length).toBeGreaterThan(0);
  for (const { memberId = "", dbSizeQuota } of seen) expect(dbSizeQuota).toBe(quotas[ids.indexOf(memberId)]);
});

it("advice has notes for what was not seen, and no member is down", async () => {
  const all = await advice(endpoints[0]);
  expect(all.filter(({ id }) => id === "member-unseen").map(({ member }) => member)).toEqual(["m2", "m3"]);
  expect(all.map(({ id }) => id)).toContain("hosts-not-checked");
  expect(all.filter(({ severity }) => severity === "critical")).toEqual([]);
});

it("without an answer, nothing is said about the number of voters", async () => {
  const { code, verdict } = await status(closed);
  expect([code, verdict.summary, verdict.quorum]).toEqual([1, "no endpoint answers", undefined]);
  expect((await advice(closed)).map(({ id }) => id)).toEqual(["endpoint-silent", "hosts-not-checked"]);
});

it("a member that its peers have lost is down, although it was never seen", async () => {
  await etcd.members[2]?.kill();
  await eventually(async () => (await status(endpoints[0])).verdict).toMatchObject({
    state: "degraded",
    members: [{ state: "healthy" }, { unseen: "connected" }, { name: "m3", state: "silent" }],
  });
  expect(await advice(endpoints[0])).toContainEqual(
    expect.objectContaining({ id: "member-down", member: "m3", severity: "critical" }),
  );
});

it("a member without a leader says nothing about the others, which may have a quorum", async () => {
  await etcd.members[1]?.kill();
  await eventually(async () => (await status(endpoints[0])).verdict).toMatchObject({
    state: "unknown",
    unreachable: true,
    members: [{ state: "failing" }, { unseen: "unconfirmed" }, { unseen: "unconfirmed" }],
  });
});
