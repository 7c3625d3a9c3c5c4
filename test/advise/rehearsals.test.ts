import { expect, test } from "vitest";
import type { Connection } from "../../src/cluster-file/connection.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { Advice } from "../../src/engine/diagnosis/advice/advice.ts";
import { isPressing } from "../../src/engine/diagnosis/advice/advise.ts";
import { adviseOnRehearsals, type AdvisedRehearsals } from "../../src/engine/diagnosis/advice/rehearsals.ts";
import { failed, passed } from "../rehearse/stored.ts";

const specOf = (more = ""): Connection =>
  parseSpec(`name: shop\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\n${more}`, { file: "/srv/cluster.yaml" });
const endpoints: Connection = { name: "etcd", members: [], words: ["--endpoints", "a:2379"] };
const pods: Connection = { name: "shop", members: [], canRepair: true, words: ["--kube", "shop"] };
const ownedPods: Connection = { ...pods, canRepair: undefined, platform: "controller" };
const daysLater = (days: number): number => Date.parse(passed().at) + days * 86_400_000;

const advise = (connection: Connection, input: Partial<AdvisedRehearsals>): Advice[] =>
  adviseOnRehearsals(connection, { now: daysLater(1), rehearsals: [], hasTestedBackup: true, ...input });

test("a failed rehearsal is a warning with the obstacle, its remedy, and the command with the run's flags", () => {
  expect(advise(pods, { rehearsals: [failed()] })).toMatchObject([
    {
      id: "rehearsal-failed",
      severity: "warn",
      what:
        "a restore would not work, as rehearsed at 2026-03-14T09:30Z: " +
        "b: the disk has 3 MiB free (E_NO_SPACE), and 1 more",
      do: "free 200 MiB; then repeat `quorate restore --rehearse --kube shop`",
      commands: [["quorate", "restore", "--rehearse", "--kube", "shop"]],
    },
  ]);
});

test.each([
  ["recover", "a", "`quorate recover --rehearse`"],
  ["rebuild", "b", "`quorate rebuild b --rehearse`"],
  ["rebuild", "removed", "`quorate rebuild MEMBER --rehearse`"],
  ["rebuild", undefined, "`quorate rebuild MEMBER --rehearse`"],
] as const)("%s of %s is repeated with %s", (repair, subject, command) => {
  expect(advise(specOf(), { rehearsals: [passed(), failed({ repair, subject })] })).toMatchObject([
    { do: expect.stringContaining(command) },
  ]);
});

test.each<[string, Partial<AdvisedRehearsals>, string]>([
  ["never rehearsed", {}, "no rehearsal of a restore is recorded on this machine"],
  ["only recovered", { rehearsals: [passed({ repair: "recover" })] }, "no rehearsal of a restore"],
  ["rehearsed long ago", { rehearsals: [passed()], now: daysLater(31) }, "31 days ago"],
])("a cluster that was %s gets a note, which changes no exit code", (_, input, what) => {
  const advice = advise(pods, input);
  expect(advice).toMatchObject([{ id: "restore-unrehearsed", what: expect.stringContaining(what) }]);
  expect(isPressing(advice)).toBe(false);
});

test.each<[string, Connection, Partial<AdvisedRehearsals>]>([
  ["a recent rehearsal", specOf(), { rehearsals: [passed()], now: daysLater(30) }],
  ["a slow schedule", specOf("backup: { rehearse-every: 90d }"), { rehearsals: [passed()], now: daysLater(100) }],
  ["no backup", specOf(), { hasTestedBackup: false }],
  ["endpoints alone", endpoints, {}],
  ["pods of an operator", ownedPods, {}],
])("with %s there is no advice", (_, connection, input) => expect(advise(connection, input)).toEqual([]));

test("where no rehearsal can run, a failed one is a note without that command", () => {
  expect(advise(ownedPods, { rehearsals: [failed()] })).toMatchObject([{ severity: "note", do: "free 200 MiB" }]);
});

test("a record that cannot be read is not taken for none", () => {
  expect(advise(pods, { rehearsals: undefined, rehearsalsError: "denied" })).toMatchObject([
    { id: "rehearsal-unknown", severity: "note" },
  ]);
});
