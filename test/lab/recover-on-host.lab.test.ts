/** A recovery leaves the survivor's database on its host. The kernel counts the bytes, and etcdctl judges the keys. */
import { createHash } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { diagnosisIn } from "../recovery/output.ts";
import { until } from "../support/until.ts";
import type { LabHost } from "./host.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

/** They do not compress, and fill one segment of the WAL and a little of the next. */
const values = 68;
const valueBytes = 1_000_000;

const recover = ["recover", "--yes", "--name", "lab", "--json"];

let lab: Lab;
let operator: Operator;
let survivor: LabHost;
let others: LabHost[];
let etcdctl: Awaited<ReturnType<Operator["exportedEtcdctl"]>>;
let content: string;

const gone = () => others.flatMap(({ name }) => ["--gone", name]);

async function contentNow() {
  const ended = await etcdctl(["get", "--prefix", "", "--keys-only"]);
  const last = await etcdctl(["get", `key-${values}`, "-w", "json"]);
  expect([ended.code, last.code], said(ended)).toEqual([0, 0]);
  return createHash("sha256").update(ended.stdout).update(JSON.parse(last.stdout).kvs[0].value).digest("hex");
}

beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
  survivor = lab.host("etcd-host0");
  others = lab.hosts.filter((host) => host !== survivor);
  const up = await operator.quorate(["up", "--yes"]);
  expect(up.code, said(up)).toBe(0);
  const endpoint = `https://${survivor.address}:2379`;
  etcdctl = await operator.exportedEtcdctl({ ETCDCTL_ENDPOINTS: endpoint });
  const { stdout: variables } = await operator.quorate(["export", "etcdctl"]);
  // About one segment of random bytes in thirty has a line that begins like a path of the v2 API.
  const value = `{ printf '\\n/1/'; head -c ${valueBytes - 4} /dev/urandom; }`;
  const puts = `for n in $(seq ${values}); do ${value} | "$0" put key-$n || exit; done`;
  const script = `${variables}\nexport ETCDCTL_ENDPOINTS=${endpoint}\n${puts}`;
  const filled = await lab.run(["sh", "-c", script, join(operator.etcd, "etcdctl")], { timeout: 300_000 });
  expect(filled.code, said(filled)).toBe(0);
  content = await contentNow();
  await Promise.all(others.map((host) => host.powerLoss()));
}, 600_000);

afterAll(() => lab.destroy());

const sentBytes = async () => Number(await survivor.must("awk '/eth0:/ { print $10 }' /proc/net/dev"));

/** @returns the share of the database's size that the survivor's host has sent meanwhile */
async function sentDuring(args: readonly string[]) {
  const before = await sentBytes();
  const ended = await operator.quorate(args);
  return { ended, share: ((await sentBytes()) - before) / (values * valueBytes) };
}

/** The newest segment's end, and the zeros behind it, which a fast link carries as they are. */
const mostShare = 0.6;

/** The shell lists them, because `find` fails on a directory that is removed while it looks. */
const copies = () =>
  survivor.must('for copy in /var/lib/*aside-copy* /var/lib/*/*aside-copy*; do [ ! -e "$copy" ] || echo "$copy"; done');

const untilLeaderless = () =>
  until(async () => (await etcdctl(["endpoint", "status"])).stdout.includes("etcdserver: no leader"));

test("the plan for a survivor that runs fetches little, and leaves nothing on its host", async () => {
  await untilLeaderless();
  const { ended, share } = await sentDuring([...recover, ...gone(), "--dry-run"]);
  expect(diagnosisIn(ended.stdout), said(ended)).toMatchObject({
    case: "quorum-lost",
    coordination: { leasedKeys: 0 },
  });
  expect([share < mostShare, await copies()], `${share}`).toEqual([true, ""]);
});

test("a quorate that is killed while the host has its copy leaves none", async () => {
  const child = operator.start([...recover, ...gone(), "--dry-run"]);
  // The throw-away etcd is held, so that the kill comes while it runs. Its file is empty at first.
  const pid = await survivor.must(
    'until pid=$(cat /var/lib/*aside-copy*/etcd.pid) && kill -STOP "$pid"; do :; done 2>/dev/null; echo "$pid"',
  );
  expect(await copies()).toMatch(/^\/var\/lib\/etcd\.aside-copy-\S+\n$/);
  child.kill("SIGKILL");
  await until(async () => (await copies()) === "");
  expect((await survivor.exec(`test -d /proc/${pid.trim()}`)).code).toBe(1);
});

test("a damaged database is fetched, and is judged by all its pages", async () => {
  await survivor.must("systemctl kill -s KILL etcd; systemctl stop etcd; cp -p /var/lib/etcd/member/snap/db /root/db");
  const pageOfKey = "$(($(grep -aob -m 1 key-20 db | head -n 1 | cut -d : -f 1) / 4096))";
  const page = Number(await survivor.must(`cd /var/lib/etcd/member/snap && echo ${pageOfKey}`));
  // bbolt reuses pages, so the key may lie near the start of the file. The meta pages must stay.
  const first = Math.max(2, page - 2000);
  await survivor.must(`dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4096 seek=${first} count=4000 conv=notrunc`);
  const { ended, share } = await sentDuring([...recover, ...gone(), "--dry-run"]);
  await survivor.must("cp -p /root/db /var/lib/etcd/member/snap/db");
  expect(diagnosisIn(ended.stdout).survivors, said(ended)).toMatchObject([{ damage: { kind: "damaged-database" } }]);
  expect([share > 1, await copies()], `${share}`).toEqual([true, ""]);
});

test("a survivor that was killed serves every key again, and its database has not crossed", async () => {
  const before = await sentBytes();
  const child = operator.start([...recover, ...gone()]);
  const ended = once(child, "close");
  // The check at the end of a run reads keys, while clients are served already.
  let untilStart: Promise<number> | undefined;
  child.stdout?.on("data", (events: Buffer) => {
    if (events.includes("start etcd-host0 for clients")) untilStart ??= sentBytes();
  });
  expect((await ended)[0]).toBe(3);
  const share = ((await untilStart!) - before) / (values * valueBytes);
  expect([await contentNow(), share < mostShare, await copies()], `${share}`).toEqual([content, true, ""]);
  expect((await etcdctl(["put", "after", "1"])).code).toBe(0);
});
