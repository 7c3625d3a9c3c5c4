import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { typeDifferences } from "./type-differences.js";

it("the comparison finds each kind of break, and accepts additions", async () => {
  const folder = await mkdtemp(join(tmpdir(), "quorate-types-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const overloads = `
    export declare function g(options: { a: string }): void;
    export declare function g(options: { b: string }): void;`;
  const released = `${overloads}
    export declare const gone: number;
    export declare function f(options: { a?: string }): Promise<{ list: { b: number; c: "x" | "y"; d: string }[] }>;
    export type Event = { type: "one"; e: string } | { type: "two" };`;
  const today = `${overloads}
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
