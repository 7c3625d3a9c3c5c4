/** What doctor makes of edits that were tried, of another program on the disk, and of a member at localhost. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";
import type { TriedEdits } from "../../src/engine/observe/settings/edits/tried.ts";
import { bundleText, readBundle } from "../../src/jobs/doctor/bundle.ts";
import { healthy, logOf, withSilent } from "./sample-evidence.ts";

const at = { path: "/etc/etcd.env", line: 3 };
const tried: TriedEdits = {
  mistakes: [{ kind: "conflict", what: "ETCD_NAME is set, and also --name", at }],
  edits: [{ ...at, kind: "delete-line" }],
  findsData: true,
  supervisor: "systemd",
};
const [edit, reload] = ["on the host of a, delete line 3 of /etc/etcd.env", "run `systemctl daemon-reload` there"];

const hostWith = (state: "absent" | "running"): MemberEvidence["host"] => ({
  state: "reached",
  process: { state },
  supervisor: { kind: "systemd", unit: "etcd", state: state === "absent" ? "failed" : "running", log: [] },
});

const down = (triedEdits: TriedEdits): ClusterEvidence => ({
  ...withSilent(["a"]),
  members: [
    {
      name: "a",
      host: hostWith("absent"),
      triedEdits,
      log: logOf({ kind: "ready", run: 0 }, { kind: "conflicting-variable" }),
    },
    ...healthy.members.slice(1),
  ],
});

const serving = (more: Partial<MemberEvidence>): ClusterEvidence => ({
  ...healthy,
  members: [{ name: "a", host: hostWith("running"), api: { state: "denied", why: "no user" }, ...more }],
});

const findingOf = (evidence: ClusterEvidence, id: string) => {
  const { findings, notes } = diagnose(evidence);
  return [...findings, ...notes].find((finding) => finding.id === id);
};

const stepsIn = (evidence: ClusterEvidence): string[] | undefined =>
  findingOf(evidence, "settings-mistaken")?.steps.map(({ text }) => text);

it("tried edits replace the advice from the last line, and quorate does not act by itself", () => {
  const evidence = down(tried);
  const diagnosis = diagnose(evidence);
  expect(diagnosis.findings.map(({ id }) => id)).toEqual(["settings-mistaken"]);
  expect(stepsIn(evidence)).toEqual([edit, reload, "on the host of a, run `systemctl start --no-block etcd`"]);
  expect(repairFor(diagnosis, evidence)).toMatchObject({ kind: "none", reason: "person" });
});

it("a member whose data was not found is not started", () => {
  expect(stepsIn(down({ ...tried, findsData: false }))).toEqual([edit, reload, "run doctor again"]);
});

it("a member that serves is warned of its next start, and is not restarted", () => {
  const evidence = serving({ triedEdits: tried });
  expect(findingOf(evidence, "settings-mistaken")).toMatchObject({ impact: "risk", breaksRestart: true });
  expect(stepsIn(evidence)).toEqual([edit, reload]);
});

it("the text of a file cannot pass for a command", () => {
  const edits = [{ ...at, kind: "replace", old: "`reboot`\n", text: "" }] as const;
  expect(stepsIn(down({ ...tried, edits }))?.[0]).toBe(
    "on the host of a, in line 3 of /etc/etcd.env, delete '?reboot??'",
  );
});

it("a bundle gives the same edits", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-bundle-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, "case.json"), bundleText(down(tried)));
  expect(stepsIn(await readBundle(join(directory, "case.json")))?.[0]).toBe(edit);
});

it.each([
  ["3.5.30", undefined, undefined],
  ["3.5.35", "note", "upgrades it to 3.5.35"],
  ["3.6.16", "risk", "upgrades it to 3.6.16"],
  ["3.7.3", "risk", "upgrades it to 3.7.3, which skips a minor version"],
  ["3.4.23", "risk", "downgrades it to 3.4.23"],
])("etcd 3.5.30 with %s on its disk is a %s", (nextVersion, impact, change) => {
  const finding = findingOf(serving({ version: "3.5.30", nextVersion }), "next-start-upgrades");
  expect([finding?.impact, finding?.what]).toEqual([
    impact,
    change && `a runs etcd 3.5.30, and its next start ${change}`,
  ]);
});

it("from the log of a voter that cannot join, the member at localhost is named, and localhost is not advised", () => {
  const log = logOf({ kind: "peer-url-mismatch", fields: { listed: "=http://10.0.0.2:2380,a=http://localhost:2380" } });
  const settings = { name: "b", "initial-advertise-peer-urls": "http://10.0.0.2:2380" };
  const { findings } = diagnose({
    at: healthy.at,
    access: { kind: "files", flags: "" },
    sources: [],
    members: [{ name: "b", log, settings }],
  });
  expect(findings).toMatchObject([{ id: "listed-at-loopback", members: ["a"] }]);
  expect(findings[0]?.next).not.toContain("localhost");
});

it.each([
  ["learner", true, "member"],
  ["voter", false, "down"],
])("a member at localhost that still names itself as the leader, just after a %s was added", (_, isLearner, impact) => {
  const entry = (id: string, name: string, host: string) => ({
    id,
    name,
    peerUrls: [`http://${host}:2380`],
    clientUrls: [],
  });
  const position = { revision: 9, raftTerm: 2, raftIndex: 9, databaseBytes: 1 };
  const { findings } = diagnose({
    at: healthy.at,
    access: healthy.access,
    sources: [],
    listed: [
      { ...entry("1", "a", "localhost"), isLearner: false },
      { ...entry("2", "", "10.0.0.2"), isLearner },
    ],
    members: [{ name: "a", id: "1", api: { state: "serving", url: "", leaderId: "1", isLearner: false, ...position } }],
  });
  const finding = findings.find(({ id }) => id === "listed-at-loopback");
  expect(finding?.impact).toBe(impact);
  expect(finding?.steps[0]?.text.includes("member update")).toBe(isLearner);
});
