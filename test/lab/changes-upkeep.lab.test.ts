/** Follows docs/database.md while clients send requests. */
import { readFileSync, writeFileSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { leadBy, members, nothingToDo, underLoad, voters } from "./change.ts";
import { Guide } from "./guide.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { type Ended, said } from "../support/ended.ts";

/** A small quota, which is soon exceeded. A corrupt member can start. */
const settings = `etcd:
  version: 3.5.30
  settings:
    quota-backend-bytes: 64MiB
    experimental-initial-corrupt-check: "false"
`;

/** Clients that retry for longer than an alarm is active. */
const patient = { overall: 240_000 };

const mebibyte = 1 << 20;

describe("quorate under client load", () => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    lab = await createLab();
    operator = await Operator.of(lab);
    const text = await readFile(operator.file, "utf8");
    await writeFile(operator.file, text.replace("etcd: { version: 3.5.30 }\n", settings));
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    writeFileSync(join(operator.folder, "mebibyte"), Buffer.alloc(mebibyte, "0123456789abcdef"));
  });
  afterAll(() => lab.destroy());

  const sizes = async (): Promise<number[]> => (await members(operator)).map(({ size }) => size / mebibyte);
  const alarms = async (): Promise<string> => (await operator.etcdctl(["alarm", "list"])).stdout.trim();
  /**
   * Writes up to `most` values of 1 MiB, and stops when etcd rejects one.
   * @param key `$i` is the number of the write
   */
  async function fill(key: string, most: number): Promise<Ended> {
    const exported = await operator.quorate(["export", "etcdctl"]);
    const loop = `for i in $(seq ${most}); do "$0" put "${key}" <mebibyte >/dev/null || exit 1; done`;
    const etcdctl = join(operator.etcd, "etcdctl");
    return lab.run(["sh", "-c", `${exported.stdout}\n${loop}`, etcdctl], { cwd: operator.folder, timeout: 300_000 });
  }
  async function exceedQuota(key: string): Promise<void> {
    const ended = await fill(key, 200);
    expect(ended.stderr, said(ended)).toContain("database space exceeded");
    expect(await alarms()).toContain("NOSPACE");
  }

  test("compacts history and defragments the database", async () => {
    const guide = new Guide("database", "Compact and defragment");
    // Defragmentation is planned from 80 per cent of the quota. etcd decides how much of the file a value takes.
    while (Math.min(...(await sizes())) < 52) {
      const filled = await fill("fill", 4);
      expect(filled.code, said(filled)).toBe(0);
    }
    await leadBy(operator, "etcd-host0");
    await underLoad(operator, "defragmented", async (context) => {
      await guide.follow(operator, "Compact history", context);
      await guide.follow(operator, "Defragment", context);
    });
    expect(guide.left).toEqual([]);
    expect(Math.max(...(await sizes()))).toBeLessThan(20);
  });

  const nospace = new Guide("database", "No space left");

  test("makes a cluster writable again whose quota was exceeded", async () => {
    await leadBy(operator, "etcd-host0");
    await underLoad(
      operator,
      "no space left, by history",
      async (context) => {
        await context(() => exceedQuota("fill"));
        await nospace.follow(operator, "Take writes again", context);
      },
      patient,
    );
    expect(await alarms()).toBe("");
    expect(Math.max(...(await sizes()))).toBeLessThan(20);
  });

  test("asks for a larger quota when the keys themselves fill it", async () => {
    // At first, some space can be freed nevertheless: pages that large values left half empty.
    let short: Ended | undefined;
    for (let round = 1; round <= 3 && short?.code !== 3; round += 1) {
      await exceedQuota(`fill/${round}-$i`);
      short = await operator.quorate(["recover-space", "--yes"]);
    }
    expect(short?.code, short && said(short)).toBe(3);
    expect(short?.stderr).toContain("raise quota-backend-bytes");
    await nospace.follow(operator, "When the keys themselves fill the quota");
    await nothingToDo(operator);
    expect(nospace.left).toEqual([]);
    expect(await alarms()).toBe("");
    const emptied = await operator.etcdctl(["del", "fill", "--prefix"]);
    expect(emptied.code, said(emptied)).toBe(0);
  });

  /** Changes a value in a member's database file while the member is stopped. */
  async function damage(name: string): Promise<void> {
    const put = await operator.etcdctl(["put", "ledger", "the-right-amount"]);
    expect(put.code, said(put)).toBe(0);
    const host = lab.host(name);
    await host.must("systemctl stop etcd");
    const file = join(host.root, "var/lib/etcd/member/snap/db");
    const bytes = readFileSync(file);
    let found = 0;
    for (let at = bytes.indexOf("the-right-amount"); at >= 0; at = bytes.indexOf("the-right-amount", at + 1)) {
      bytes.write("the-wrong-amount", at, "latin1");
      found += 1;
    }
    expect(found).toBeGreaterThan(0);
    writeFileSync(file, bytes);
    await host.must("systemctl start etcd");
  }
  const ledgers = async (): Promise<string[]> =>
    Promise.all(
      lab.hosts.map(async ({ address }) => {
        const get = ["get", "ledger", "--print-value-only", "--consistency=s"];
        const ended = await operator.etcdctl(get, { ETCDCTL_ENDPOINTS: `https://${address}:2379` });
        return ended.stdout.trim();
      }),
    );
  const right = ["the-right-amount", "the-right-amount", "the-right-amount"];

  test("finds and rebuilds a corrupt member that etcd has not detected", async () => {
    const guide = new Guide("database", "A member with wrong data");
    await leadBy(operator, "etcd-host0");
    await damage("etcd-host1");
    expect(await ledgers()).toEqual(["the-right-amount", "the-wrong-amount", "the-right-amount"]);
    await underLoad(operator, "rebuilt", async (context) => {
      await guide.follow(operator, "Find out which one", context);
      await guide.follow(operator, "Rebuild it from the others", context);
    });
    expect(guide.left).toEqual([]);
    expect(await ledgers()).toEqual(right);
    expect(await voters(operator)).toEqual(lab.hosts.map(({ name }) => name));
  });
});
