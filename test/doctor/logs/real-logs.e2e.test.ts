/** The logs of three real members, alone and mixed, against what etcdctl says about them. */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { MemberEvidence } from "../../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { digestLines } from "../../../src/engine/diagnosis/evidence/log/digest/digest-lines.ts";
import { readLogs } from "../../../src/jobs/doctor/read-logs.ts";
import { realEtcd, type RealEtcd } from "../../support/real-etcd.ts";
import { until } from "../../support/until.ts";
import { linesOfKind, read, storyOf } from "./reading.ts";
import { interleaved, logOf, naming, writtenBy, type Written } from "./runtimes.ts";

describe.each(["3.4.23", "3.5.30", "3.6.16"])("etcd %s", (version) => {
  let etcd: RealEtcd;
  let listed: { name: string; id: string | undefined }[];
  let texts: string[];
  let written: Written[][];
  let members: readonly MemberEvidence[];

  beforeAll(async () => {
    const args = ["--election-timeout=1500", "--bcrypt-cost=4"];
    const env = { ETCD_SNAPSHOT_COUNT: "777", TZ: "UTC" };
    etcd = await realEtcd({ version, size: 3, tls: false, token: "hidden-token", args, env });
    const [first, ...others] = etcd.members;
    if (first === undefined) throw new Error("there is no member");
    const ask = (...words: string[]): Promise<unknown> => etcd.etcdctl(`--endpoints=${first.clientUrl}`, ...words);
    const rows = (await etcd.etcdctl("member", "list")).stdout.trim().split("\n");
    listed = rows.map((row) => row.split(", ")).map(([id, , name = ""]) => ({ name, id }));
    await ask("put", "/hidden/key", "hidden-value");
    await ask("compact", "--physical", "2");
    await ask("user", "add", "someone:hidden-password");
    await ask("user", "add", "someone:hidden-password");
    await first.stop();
    first.start();
    await etcd.ready();
    await Promise.all(others.map((member) => member.pause()));
    const slow = [ask("put", "/hidden/slow", "hidden-value"), ask("get", "/hidden/key")];
    await until(() => first.lastLog(50).includes("waiting for ReadIndex response"));
    for (const member of others) member.resume();
    await Promise.all(slow);
    await until(() => first.lastLog(200).includes("/hidden/key"));
    await Promise.all(etcd.members.map((member) => member.kill()));
    texts = etcd.members.map(({ logFile }) => readFileSync(logFile, "utf8"));
    written = texts.map((text, index) => writtenBy(`host${index}`, text, 100 * (index + 1)));
    ({ members } = await readLogs(etcd.members.map(({ logFile }) => logFile)));
  });
  afterAll(() => etcd.remove());

  test("each file gives its member's name, ID, version and settings", () => {
    expect(members).toMatchObject(listed.sort((a, b) => a.name.localeCompare(b.name)));
    expect(new Set(members.map(({ clusterId }) => clusterId)).size).toBe(1);
    const settings = { "election-timeout": "1500", "heartbeat-interval": "100", "snapshot-count": "777" };
    for (const member of members) expect(member).toMatchObject({ version, settings });
  });

  test("starts, elections and compactions are counted", () => {
    expect(members.map((member) => linesOfKind(member, "start"))).toEqual([2, 1, 1]);
    expect(members.map((member) => linesOfKind(member, "stop"))).toEqual([1, 0, 0]);
    expect(members.map((member) => linesOfKind(member, "compaction"))).not.toContain(0);
    const elections = texts.map((text) => text.match(/elected leader|changed leader/g)?.length);
    expect(members.map((member) => linesOfKind(member, "election"))).toEqual(elections);
  });

  test("no text has a key, a value, a password or a token", () => {
    const withoutKeys = JSON.stringify(members, (name, value: unknown) => (name === "key" ? undefined : value));
    expect(withoutKeys).not.toContain("hidden");
    // Each line is the whole tail of a log once.
    const tails = (texts[0] ?? "").split("\n").flatMap((line) => digestLines([line], { isLive: false }).log.tail);
    expect(tails.filter((line) => line.includes("hidden"))).toEqual([]);
    expect(tails.join("\n")).toContain("took too long");
  });

  test.each(Object.entries(naming))("the members are told apart in the output of %s", async (_, runtime) => {
    const mixed = await read(logOf(interleaved(written), runtime));
    expect(mixed.sources).toEqual([{ kind: "log", of: "etcd.log", state: "read" }]);
    expect(mixed.members.map(storyOf)).toEqual(members.map(storyOf));
  });

  test("members on one host are told apart by their processes", async () => {
    const lines = interleaved(written).map((line) => ({ ...line, host: "one" }));
    const mixed = await read(logOf(lines, naming.journalctl));
    expect(mixed.members.map(storyOf)).toEqual(members.map(storyOf));
  });

  test("files that follow each other in one stream are told apart", async () => {
    expect((await read(texts.join(""))).members.map(storyOf)).toEqual(members.map(storyOf));
  });

  test("without a prefix, lines go to the member whose ID they have, and the rest is reported", async () => {
    const mixed = await read(logOf(interleaved(written)));
    expect(mixed.sources[0]?.why).toMatch(/^it mixes members, and nothing tells the member of \d+ lines$/);
    const [unknown, ...known] = mixed.members;
    expect(unknown).toEqual({ name: "any member of etcd.log", log: expect.anything() });
    expect(new Set(known.map(({ id }) => id))).toEqual(new Set(listed.map(({ id }) => id)));
    for (const { name, id } of known) expect([id, listed.find((one) => one.id === id)?.name]).toContain(name);
    expect(known.map((member) => linesOfKind(member, "stop"))).toEqual([0, 0, 0]);
    expect(known.map((member) => linesOfKind(member, "election"))).not.toContain(0);
  });
});
