/** A program that compiled against the library of a release compiles against today's. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { buildReleases, checkout, importBuilt, releases } from "./releases.js";
import { typeDifferences } from "./type-differences.js";

beforeAll(() => buildReleases());

/** What differs on purpose, or cannot be brought back. The lists may only become shorter. */
const accepted: Record<string, readonly (readonly [pattern: RegExp, reason: string])[]> = {
  b5d89d3: [
    [/\.(issuer|signer) lacks "wanted"$/, 'the next release calls that value "desired"; `--json` still says "wanted"'],
    [/\(compare-members\)\.members\[\] is gone$/, "the next release has names there; `--json` still has objects"],
    [/\.clockSkew may be undefined$/, "corrected: it cannot be measured on every host"],
    [/\(stage-done\)\.quorum may be undefined$/, "corrected: it is not known while members start"],
    [/\(remove-files\)\.unit may be undefined$/, "corrected: a unit of another program is not removed"],
    [/\.tls\.phase\.(noted|roots) is gone$/, "only the planner's own copy of a spec has a phase"],
    [/\.(listeners\[\]\.address|units\[\]\.active) is gone$/, "no longer read from the hosts"],
  ],
};

it.each(releases)("the exports and types of $name are still there", ({ name, folder }) => {
  const found = typeDifferences(join(folder, "dist/index.d.ts"), join(checkout, "dist/index.d.ts"));
  const patterns = (accepted[name] ?? []).map(([pattern]) => pattern);
  expect(found.filter((line) => !patterns.some((pattern) => pattern.test(line)))).toEqual([]);
  expect(patterns.filter((pattern) => !found.some((line) => pattern.test(line)))).toEqual([]);
});

it.each(releases)("every value that $name exports is exported at run time", async ({ folder }) => {
  const released = Object.keys(await importBuilt<object>(folder, "index.js"));
  const today = Object.keys(await importBuilt<object>(checkout, "index.js"));
  expect(released).toContain("openWorld");
  expect(released.filter((name) => !today.includes(name))).toEqual([]);
});

it("the comparison finds each kind of break, and accepts additions", async () => {
  const folder = await mkdtemp(join(tmpdir(), "quorate-types-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const released = `
    export declare const gone: number;
    export declare function f(options: { a?: string }): Promise<{ list: { b: number; c: "x" | "y"; d: string }[] }>;
    export type Event = { type: "one"; e: string } | { type: "two" };`;
  const today = `
    export declare function f(options: { a?: string; z: 1 }, more: 1): Promise<{ list: { c: "x"; d?: string; n: 1 }[] }>;
    export type Event = { type: "one"; e: number } | { type: "three" };`;
  await writeFile(join(folder, "released.d.ts"), released);
  await writeFile(join(folder, "today.d.ts"), today);
  expect(typeDifferences(join(folder, "released.d.ts"), join(folder, "today.d.ts"))).toEqual([
    "Event(one).e lacks string",
    "Event(two) is gone",
    "f needs more arguments",
    "f()[].list[].b is gone",
    'f()[].list[].c lacks "y"',
    "f()[].list[].d may be undefined",
    "f(options).z has become mandatory",
    "gone is not exported",
  ]);
});
