import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { foundMember } from "../../src/cluster-file/found-spec.ts";
import { questionAbout } from "../../src/engine/observe/question.ts";
import { knownNotes } from "../../src/engine/observe/script-notes.ts";
import { localTrial, type LocalTrial } from "./local-trial.ts";

let trial: LocalTrial;
beforeEach(async () => {
  trial = await localTrial();
});
afterEach(() => trial.remove());

const at = (name: string): string => join(trial.folder, name);
const put = (name: string, text?: string) => trial.open().act([{ do: "put-note", path: at(name), text }]);

test("the files that are empty or hold only an ID are recorded, and no other", async () => {
  mkdirSync(at("data/member/wal"), { recursive: true });
  writeFileSync(at("data/member/wal/0.wal"), "WAL");
  const files = { id: "00a1\n", number: "161", cluster: "c1\n", "data/.joined": "", pid: "42\n", password: "sesame" };
  for (const [name, text] of Object.entries(files)) writeFileSync(at(name), text);
  const member = foundMember(
    { name: "a", clientUrl: "http://a:1", peerUrl: "http://a:2" },
    { data: at("data"), volume: trial.folder, walDir: undefined, state: at(".quorate") },
  );
  const a = await trial.open().observe(questionAbout(member, { kind: "container", user: "0", group: "0" }));
  expect(JSON.stringify(a)).not.toContain("sesame");
  expect(knownNotes([member], { hosts: { a }, etcd: {} }, {})["a"]).toEqual([
    { path: at("cluster"), holds: "cluster-id" },
    { path: at("data/.joined"), holds: "nothing" },
    { path: at("id"), holds: "member-id" },
    { path: at("number"), holds: "member-id", isDecimal: true },
  ]);
});

test("a note is written, replaced and removed, and its trial leaves nothing", async () => {
  await put("member_id", "1f");
  await put("member_id", "2e");
  expect(readFileSync(at("member_id"), "utf8")).toBe("2e\n");
  await put("member_id");
  await trial.open().act([{ do: "try-note", path: at("member_id") }]);
  expect(readdirSync(trial.folder)).toEqual([]);
});

test("what else lies at a note's path stays", async () => {
  const long = "x".repeat(23);
  writeFileSync(at("long"), long);
  writeFileSync(at("short"), "yes");
  mkdirSync(at("directory"));
  symlinkSync(at("target"), at("link"));
  for (const name of ["long", "directory", "link"]) await put(name, "1f");
  await put("short", "");
  await put("long");
  expect(["long", "short"].map((name) => readFileSync(at(name), "utf8"))).toEqual([long, "yes"]);
  expect([existsSync(at("target")), readdirSync(at("directory"))]).toEqual([false, []]);
});
