/** What doctor says with the logs and files of the hosts, and no answer of the API. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";

const names = ["a", "b", "c"];
const settings = { "initial-cluster": names.map((name) => `${name}=http://${name}:2380`).join() };
const event = (kind: string, run: number, fields = {}) => ({ kind, count: 1, run, fields, text: kind });

function member(name: string, events: object[], files?: object) {
  const log = {
    isLive: true,
    lacksZone: false,
    lines: 9,
    skipped: 0,
    tail: [],
    events: [event("ready", 1), ...events],
  };
  const empty = {
    lastIndex: 0,
    commitIndex: 0,
    hasEveryWrite: false,
    voters: [],
    hasV2Content: false,
    isRemoved: false,
  };
  return { name, settings, log, data: { path: "/d", content: "member", files: files && { ...empty, ...files } } };
}

function firstCommand(members: object[]) {
  const access = { kind: "connection", canRepair: true, flags: "" };
  const { findings } = diagnose({ at: 0, access, sources: [], members } as never);
  return findings[0]?.commands[0]?.slice(0, 2);
}

test("without a WAL or a whole database anywhere, it is a restore", () => {
  const cut = { damage: { part: "database", detail: "the file is cut" } };
  const members = names.map((name) => member(name, [event("damaged-database", 2)], cut));
  expect(firstCommand(members)).toEqual(["quorate", "restore"]);
});

test("a damaged member is not rebuilt from two that have begun an empty cluster", () => {
  const anew = [event("began-empty", 2), event("became-leader", 2, { term: "2" }), event("ready", 2)];
  const files = {
    damage: { part: "log", detail: "a bad record" },
    database: { revision: 9, appliedIndex: 9, alarms: [] },
  };
  const members = [member("a", [event("damaged-log", 2)], files), member("b", anew), member("c", anew)];
  expect(firstCommand(members)).toEqual(["quorate", "recover"]);
});

test.each([
  ["a", []],
  ["b", ["handshakes-rejected"]],
])("one connection to a from the host %s, with a certificate that lacks that address: %j", (source, ids) => {
  const rejected = { ...event("rejected", 1, { reason: "unnamed", port: "peer", source, error: "tls" }), last: 0 };
  const only = { ...member("a", [rejected]), settings: { "initial-advertise-peer-urls": "https://a:2380" } };
  const { findings } = diagnose({ at: 0, access: { kind: "files", flags: "" }, sources: [], members: [only] } as never);
  expect(findings.map(({ id }) => id)).toEqual(ids);
});
