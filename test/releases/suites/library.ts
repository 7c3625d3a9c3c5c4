/** A program that compiled against the library of a release compiles against today's. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { checkout, importBuilt, type Release } from "../releases.js";
import { typeDifferences } from "../type-differences.js";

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

export function libraryOf({ name, folder }: Release): void {
  it("its exports and types are still there", () => {
    const found = typeDifferences(join(folder, "dist/index.d.ts"), join(checkout, "dist/index.d.ts"));
    const patterns = (accepted[name] ?? []).map(([pattern]) => pattern);
    expect(found.filter((line) => !patterns.some((pattern) => pattern.test(line)))).toEqual([]);
    expect(patterns.filter((pattern) => !found.some((line) => pattern.test(line)))).toEqual([]);
  });

  it("every value that it exports is exported at run time", async () => {
    const released = Object.keys(await importBuilt<object>(folder, "index.js"));
    const today = Object.keys(await importBuilt<object>(checkout, "index.js"));
    expect(released).toContain("openWorld");
    expect(released.filter((name) => !today.includes(name))).toEqual([]);
  });
}
