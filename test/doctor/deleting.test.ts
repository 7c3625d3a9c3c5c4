/**
 * Advice that deletes data saves it first, and states the loss.
 * @module-tag slow
 */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { everyLook } from "./recorded-evidence.ts";

const findings = everyLook().flatMap(({ evidence }) => diagnose(evidence).findings);

test("in every recorded trial, keys are exported before they are deleted", () => {
  const deleting = findings.filter(({ next }) => /\bdelete (?!none|pod)/.test(next));
  expect(new Set(deleting.map(({ id }) => id))).toEqual(new Set(["live-data", "v2-content"]));
  for (const { next, loses } of deleting) {
    expect(next).toMatch(/\bexport\b.*\bdelete\b/);
    expect(loses).toContain("keys");
  }
});

test("the data is copied before an older etcd drops its v2 content", () => {
  const first = findings.filter(({ id }) => id === "v2-content").map(({ commands }) => commands[0]?.[0]);
  expect(new Set(first)).toEqual(new Set(["cp"]));
});

test("in every recorded trial, a remedy that gives up data or history states the loss", () => {
  const kinds = ["compact", "recover-space", "replace-member", "set-data-aside", "recover", "restore"];
  const losing = findings.filter(({ remedies }) => remedies.some(({ kind }) => kinds.includes(kind)));
  expect(losing.length).toBeGreaterThan(20);
  expect(losing.filter(({ loses }) => loses === undefined).map(({ id }) => id)).toEqual([]);
});
