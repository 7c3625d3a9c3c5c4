/**
 * A real member's log gives the same story in every form in which people have it.
 * @module-tag slow
 */
import { tmpdir } from "node:os";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { digestLines } from "../../../src/engine/diagnosis/evidence/log/digest/digest-lines.ts";
import { maskKeys } from "../../../src/engine/diagnosis/evidence/log/mask-keys.ts";
import { readLogs } from "../../../src/jobs/doctor/read-logs.ts";
import { inputOf, linesOfKind, read, sample, storyOf, withoutWarnings } from "./reading.ts";
import { logOf, naming, runtimes, writtenBy, type Written } from "./runtimes.ts";

const samples = [
  { version: "3.4.23", id: "3a168fb2f5b0b33", restart: "2026-12-26T05:52:41.960Z" },
  { version: "3.6.16", id: "e361966da98b216a", restart: "2026-12-26T05:52:41.639Z" },
] as const;

describe.each(samples)("the log of $version", async ({ version, id, restart }) => {
  const text = sample(version);
  const lines = text.split(/(?<=\n)/);
  const written = writtenBy("host", text);
  const { members } = await read(text);
  const stories = members.map(storyOf);

  test("has two runs of one member, and ends without the stack", () => {
    expect(members).toMatchObject([{ name: "m1", id, version, log: { lines: lines.length, skipped: 0, starts: 2 } }]);
    const life = members[0]?.log?.events.filter(({ kind }) => ["start", "ready", "stop", "compaction"].includes(kind));
    const kinds = life?.map(({ kind, run }) => `${kind} ${run}`);
    expect(kinds).toEqual(["start 1", "ready 1", "compaction 1", "stop 1", "start 2", "ready 2"]);
    expect(life?.[4]?.first).toBe(Date.parse(restart));
    expect(members[0]?.log?.tail.at(-1)).toMatch(/ SIGQUIT: quit$/);
  });

  test("is digested in the same way from its lines", () => {
    expect([digestLines(text.trimEnd().split("\n"), { isLive: false })]).toEqual(members);
  });

  test.each(Object.entries(runtimes))("is read as %s writes it", async (name, runtime) => {
    const wrapped = await read(logOf(written, runtime));
    expect(wrapped.sources).toEqual([{ kind: "log", of: "etcd.log", state: "read" }]);
    expect(wrapped.members.map(storyOf)).toEqual(stories);
    const { events = [], lacksZone } = wrapped.members[0]?.log ?? {};
    // Only syslog's time has no zone and differs from UTC.
    const aheadMs = lacksZone === true && /^journalctl$|k3s/.test(name) ? 9 * 3_600_000 : 0;
    expect(events.findLast(({ kind }) => kind === "start")?.first).toBe(Date.parse(restart) + aheadMs);
  });

  const windows = `\ufeff${text.replaceAll("\n", "\r\n")}`;
  test.each([
    ["gzipped", gzipSync(text)],
    ["as two gzipped files in one", Buffer.concat([gzipSync(text.slice(0, 9000)), gzipSync(text.slice(9000))])],
    ["with a BOM and CRLF", Buffer.from(windows)],
    ["in UTF-16, as PowerShell writes it", Buffer.from(windows, "utf16le")],
    ["in big-endian UTF-16, gzipped", gzipSync(Buffer.from(windows, "utf16le").swap16())],
    ["with spaces at the ends of its lines", Buffer.from(text.replaceAll("\n", "  \r\r\n"))],
    ["as copied from a web page", Buffer.from(text.replaceAll(" ", "\u00a0"))],
    ["without its last line feed", Buffer.from(text.trimEnd())],
  ])("is read %s", async (_, bytes) => {
    expect((await readLogs([inputOf(bytes, "etcd.log", 101)])).members).toEqual(members);
  });

  test("is read up to the place where its gzip data is cut", async () => {
    const packed = gzipSync(text);
    const cut = await read(packed.subarray(0, packed.length * 0.8));
    expect(cut.sources[0]).toMatchObject({ state: "read", why: expect.stringContaining("its gzip data is cut") });
    expect(cut.members.map((member) => [member.name, linesOfKind(member, "compaction")])).toEqual([["m1", 1]]);
  });

  test("is joined from rotated files in any order, of which one is given twice", async () => {
    const [oldest, older, newest] = [lines.slice(0, 60), lines.slice(60, 120), lines.slice(120)].map((part) =>
      part.join(""),
    ) as [string, string, string];
    const rotated = await readLogs([
      inputOf(newest, "etcd.log"),
      inputOf(gzipSync(oldest), "etcd.log.2.gz"),
      inputOf(older, "etcd.log.1"),
      inputOf(oldest, "etcd.log.2"),
    ]);
    expect(rotated.members.map(storyOf)).toEqual(stories);
  });

  test("has its cut, huge and binary lines counted and skipped", async () => {
    const json = '{"level":"warn","ts":"2026-12-26T05:52:30Z","msg":"apply request took too long","request":"key:a"}';
    const bad = [json.slice(0, 40), "\0", "x".repeat(300_000), "\0\0\0\u0001\u0002", json.slice(-15)].join("\n");
    const damaged = await read([...lines.slice(0, 50), `${bad}\n`, ...lines.slice(50)].join(""));
    expect(damaged.sources[0]?.why).toBe("skipped 5 lines (cut, huge or binary)");
    expect(damaged.members[0]?.log).toMatchObject({ lines: lines.length + 5, skipped: 5 });
    expect(damaged.members.map(storyOf)).toEqual(stories);
  });

  test("has no event before `since`, but still its member", async () => {
    const [member] = (await read(text, Date.parse(restart))).members;
    expect(member).toMatchObject({ name: "m1", id, log: { from: Date.parse(restart), starts: 1 } });
    expect(member?.log?.events.map(({ kind }) => kind)).not.toContain("stop");
    expect((await read(text, Date.UTC(2030, 0))).sources[0]?.why).toContain("no line in the time that was asked for");
  });

  test("keeps systemd's lines with the last process, and no line of other programs", async () => {
    const at = Date.parse("2026-12-26T06:00:00Z");
    const line = (program: string, pid: number, message: string, time = at): Written => ({
      at: time,
      host: "host",
      program,
      pid,
      text: message,
    });
    const journal = [
      line("systemd", 1, "Starting etcd.service...", written[0]?.at),
      ...written,
      line("systemd", 1, "etcd.service: Main process exited, code=exited, status=2/INVALIDARGUMENT"),
      line("sudo", 7, "root : COMMAND=/usr/bin/etcdctl put a b"),
      line("kubelet", 8, "panic: not in etcd"),
      line("other", 9, "panic: not in etcd"),
    ];
    const { tail = [], events = [] } = (await read(logOf(journal, naming.journalctl))).members[0]?.log ?? {};
    const last = tail.at(-1);
    expect(events.filter(({ kind }) => kind === "fatal")).toMatchObject([{ count: 1, run: 2, text: "SIGQUIT: quit" }]);
    const time = version === "3.4.23" ? "2026-12-26T15:00:00.000" : "2026-12-26T06:00:00.000Z";
    expect(last).toContain(`${time} etcd.service: Main process exited`);
  });

  test("has no key's name once keys are masked", () => {
    const masked = members.map(({ log }) => log && maskKeys(log, () => "masked"));
    expect(text).toContain("/secret/key");
    expect(JSON.stringify(masked)).not.toContain("secret");
  });
});

test("3.4 under systemd, which logs neither time nor level, has the journal's time", async () => {
  const bare = writtenBy("host", sample("3.4.23")).map((line) => ({
    ...line,
    text: line.text.replace(/^\S+ \S+ [A-Z] \| [\w/]+: /, ""),
  }));
  const { members } = await read(logOf(bare, naming["journalctl -o short-iso-precise"]));
  const levelled = (await read(sample("3.4.23"))).members;
  expect(members.map(withoutWarnings).map(storyOf)).toEqual(levelled.map(withoutWarnings).map(storyOf));
  expect(members[0]?.log).toMatchObject({ from: Date.parse("2026-12-26T05:52:27.314Z"), lacksZone: false });
});

test("syslog's times get their zone from a later line that has one", async () => {
  const failed = "Dec 26 14:50:00 host etcd[7]: flag provided but not defined: -nmae\n";
  const journal = failed + logOf(writtenBy("host", sample("3.6.16")), naming.journalctl);
  const { members } = await readLogs([inputOf(journal)], { now: Date.UTC(2027, 0, 5) });
  expect(members[0]?.log).toMatchObject({ from: Date.parse("2026-12-26T05:50:00Z"), lacksZone: false, starts: 3 });
  expect(members[0]?.log?.tail.at(-1)).toContain("SIGQUIT");
});

test("a local time gets its zone from the runtime's time", () => {
  const line = "2026-12-26T05:00:00.100200300Z 2026-12-26 14:00:00.099000 I | embed: ready to serve client requests";
  const panic = "2026-12-26T05:00:01.000000000Z fatal error: runtime: out of memory";
  expect(digestLines([line, panic], { isLive: false }).log.tail).toEqual([
    "2026-12-26T05:00:00.099Z info ready to serve client requests",
    "2026-12-26T05:00:01.000Z fatal error: runtime: out of memory",
  ]);
});

test.each([
  '{"level":"fatal","ts":"2026-12-26T05:52:27Z","caller":"etcdmain/etcd.go:204","msg":"unheard of"}',
  "2026-12-26T05:52:27.000Z\tpanic\tetcdmain/etcd.go:204\tunheard of",
  "2026-12-26 05:52:27.000001 C | etcdmain: unheard of",
  "panic: unheard of\n\ngoroutine 1 [running]:\ngo.etcd.io/etcd/server/v3/etcdmain.Main({0xc0, 0x1})",
])("%j is a fatal event, whatever it says", async (text) => {
  const events = (await read(text)).members[0]?.log?.events;
  expect(events).toMatchObject([{ kind: "fatal", count: 1, text: expect.stringMatching(/unheard of$/) }]);
});

test("masking replaces the field `key`, and no other", () => {
  const event = { kind: "slow", count: 1, run: 0, text: "", fields: { key: "/a", remote: "b" } };
  const log = { isLive: false, lacksZone: false, lines: 1, skipped: 0, events: [event], tail: [] };
  expect(maskKeys(log, (key) => `<${key}>`).events[0]?.fields).toEqual({ key: "</a>", remote: "b" });
});

test.each([
  ["", "it is empty"],
  ['127.0.0.1 - - [26/Dec/2026:05:52:27 +0000] "GET / HTTP/1.1" 200 612\n', "it is no etcd log"],
  ['{"level":"info","ts":"2026-12-26T05:52:27Z","caller":"app/main.go:1","msg":"ready"}\n', "it is no etcd log"],
  ['{"level":"warn","logger":"etcd-client","caller":"v3@v3.5.9/client.go:62","msg":"retrying"}\n', "it is no etcd log"],
  [Buffer.from([0xed, 0xda, 0x0c, 0xed, 0, 0, 10, 1, 2]), "it is no etcd log"],
  [Buffer.from("28b52ffd00", "hex"), "it is compressed with zstd; pass it through zstdcat"],
  [Buffer.from("1f8b0900000000000003", "hex"), "its gzip data is damaged"],
])("%j is reported: %s", async (content, why) => {
  expect(await read(content)).toEqual({
    members: [],
    sources: [{ kind: "log", of: "etcd.log", state: "failed", why }],
  });
});

test("a file that cannot be read is reported, and the others are used", async () => {
  const { members, sources } = await readLogs([`${tmpdir()}/no/such.log`, tmpdir(), inputOf(sample("3.6.16"))]);
  expect(sources.map(({ why }) => why)).toEqual([
    "there is no such file",
    "it is a directory; name the files in it",
    undefined,
  ]);
  expect(members).toHaveLength(1);
});
