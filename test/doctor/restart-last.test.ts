/** Followed from the top, doctor's steps restart no member before that start can work. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { byHand, onlyIf, otherwise, restarting } from "../../src/base/errors/advice.ts";
import type { Remedy } from "../../src/base/errors/remedy.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import type { Found } from "../../src/engine/diagnosis/finding.ts";
import { finds, healthy } from "./sample-evidence.ts";

const names = ["a", "b", "c"];
const at = { path: "/etc/etcd.env", line: 3 };

/** A package has put 3.7 on its disk, which no longer knows one of its flags. */
const beforeUpgrade = (name: string): MemberEvidence => ({
  name,
  api: { state: "denied", why: "no user" },
  version: "3.6.16",
  nextVersion: "3.7.3",
  host: {
    state: "reached",
    process: { state: "running" },
    supervisor: { kind: "systemd", unit: "etcd", state: "running", log: [] },
  },
  triedEdits: {
    mistakes: [{ kind: "conflict", what: "3.7 has no --experimental-initial-corrupt-check", at }],
    edits: [{ ...at, kind: "delete-line" }],
    findsData: true,
    supervisor: "systemd",
  },
});

it("the flags that a new package does not know are removed on all members before the first restart", () => {
  const { findings } = diagnose({ ...healthy, members: names.map(beforeUpgrade) });
  const steps = findings.flatMap((finding) => finding.steps.map(({ text }) => text));
  const acts = steps.flatMap((text) => /delete line|systemctl restart/.exec(text) ?? []);
  expect(acts).toEqual([...names.map(() => "delete line"), ...names.map(() => "systemctl restart")]);
});

const restartOf = (...members: string[]): Remedy => ({ kind: "restart", members });
const latent = finds("latent", { impact: "risk", breaksRestart: true });

it("an outage stays first, and its steps end before a restart that another fault would break", () => {
  const outage = finds("outage", { remedies: [byHand`open the port`, restartOf("a"), byHand`check it`] });
  const { findings } = diagnose(healthy, [outage, latent]);
  expect(findings.map(({ steps }) => steps.map(({ text }) => text))).toEqual([
    [
      "open the port",
      "before any start of a, mend this too (what of latent), and run `quorate doctor --endpoints 10.0.0.1:2379` again",
    ],
    ["mend latent"],
  ]);
});

it("only the branch with the restart ends", () => {
  const remedies = [onlyIf("that is meant", restartOf("a")), otherwise(byHand`put it back`)];
  const [first] = diagnose(healthy, [finds("outage", { remedies }), latent]).findings;
  expect(first?.steps).toMatchObject([
    { if: "that is meant", text: expect.stringContaining("before any start of a") },
    { otherwise: true, text: "put it back" },
  ]);
});

it("a restart of another member is left as it is", () => {
  const remedies = [restartOf("b")];
  const [first] = diagnose(healthy, [finds("outage", { members: ["b"], remedies }), latent]).findings;
  expect(first?.remedies).toEqual(remedies);
});

const anyFinding = fc.record({
  members: fc.subarray(names, { minLength: 1 }),
  impact: fc.constantFrom<Found["impact"]>("down", "member", "slow", "risk"),
  certainty: fc.constantFrom<Found["certainty"]>("certain", "likely", "possible"),
  breaksRestart: fc.boolean(),
  restarted: fc.option(fc.subarray(names), { nil: undefined }),
  isInWords: fc.boolean(),
});

it("of any findings, none restarts a member that a later one must mend first, and none is lost", async () => {
  await fc.assert(
    fc.property(fc.array(anyFinding, { minLength: 2, maxLength: 5 }), (all) => {
      const judges = all.map(({ restarted, isInWords, ...found }, index) => {
        const restart = restarted && (isInWords ? restarting(restarted, byHand`restart`) : restartOf(...restarted));
        return finds(`f${index}`, { ...found, remedies: [byHand`mend`, ...(restart ? [restart] : [])] });
      });
      const { findings } = diagnose(healthy, judges);
      expect(findings.map(({ id }) => id).toSorted()).toEqual(judges.map(({ id }) => id));
      const unmended = new Set(findings.filter(({ breaksRestart }) => breaksRestart));
      for (const finding of findings) {
        unmended.delete(finding);
        const restarted = finding.remedies.flatMap((remedy) => {
          const named = remedy.kind === "restart" ? remedy.members : remedy.kind === "by-hand" && remedy.restarts;
          return named ? (named.length === 0 ? names : named) : [];
        });
        const broken = [...unmended].flatMap(({ members }) => members);
        expect(restarted.filter((name) => broken.includes(name))).toEqual([]);
      }
    }),
  );
});
