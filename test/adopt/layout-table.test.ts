/** The layouts of the reference must match those that the lab tests. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { rows } from "../lab/rows.ts";

const page: string = readFileSync(new URL("../../docs/adopt.md", import.meta.url), "utf8");
const linesOf = (pattern: RegExp): string[] => (pattern.exec(page)?.[1] ?? "").trimEnd().split("\n");
const isRefused = (habit: string): boolean => rows[habit]?.outcome?.includes("not taken over") === true;

test("the reference lists the layouts that are adopted on real hosts, with their fields in the cluster file", () => {
  const lines = Object.entries(rows)
    .filter(([habit]) => !isRefused(habit))
    .map(([habit, { saidBy }]) => `| ${habit} | ${saidBy.map((key) => `\`${key}\``).join(", ")} |`);
  expect(linesOf(/\| the cluster has \|.*\n\|---.*\n((?:\|.*\n)+)/)).toEqual(lines);
});

test("the reference lists the layouts that are refused on real hosts", () => {
  const refused = Object.keys(rows).filter(isRefused);
  expect(linesOf(/but not adopted .*\n\n((?:\* .*\n)+)/)).toEqual(refused.map((habit) => `* ${habit}`));
});
