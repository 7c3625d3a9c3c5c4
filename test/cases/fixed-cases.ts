/** Runs cases of a kind in a test file. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll } from "vitest";
import { project } from "../lab/folders.ts";
import type { Kind, Named, Result } from "./kind.ts";
import { describeResult } from "./results.ts";
import { Session } from "./session.ts";

/**
 * Call it outside of a test. The file must itself ask for what the cases need, as with `needProgram`.
 * @returns a function that runs a case, and throws with the transcript unless that passes
 */
export function passing<Case extends Named>(kind: Kind<Case>): (one: Case | string) => Promise<Result<Case>> {
  let session: Promise<Session<Case>> | undefined;
  afterAll(async () => (await session)?.close());
  return async (given) => {
    const one = typeof given === "string" ? kind.named(given, {}) : given;
    const directory = join(project, ".cache", "cases", `${kind.name}-fixed`, one.id);
    const result = await (await (session ??= Session.open(kind, project))).run(one, directory);
    if (result.outcome === "passed") return result;
    const transcript = readFileSync(join(directory, "transcript.txt"), "utf8");
    throw new Error(`${describeResult(result, kind.describe(one))}\n${transcript}`);
  };
}
