/** Reads a file of either kind: a cluster file gives a Spec, and a connection file a plain Connection. */
import * as z from "zod/mini";
import { QuorateErrors, type QuorateError } from "../base/errors/errors.ts";
import { resolveConnection } from "./connection-file/resolve.ts";
import { judgeConnectionFile } from "./connection-file/rules.ts";
import { connectionFileSchema } from "./connection-file/shape.ts";
import type { Connection } from "./connection.ts";
import type { ReadOptions } from "./file-context.ts";
import { namesOnlyEndpoints, parseFile, readFileText, specIn, type ParsedFile } from "./load.ts";
import { pathText, type Problem } from "./problem.ts";
import { timeZoneWarnings } from "./rules/time-zones.ts";
import { valuelessWarnings } from "./rules/valueless.ts";
import { checkAgainst } from "./shape/check.ts";
import { recipientWarnings } from "./rules/recipients.ts";

export interface ConnectionReading {
  /** `specBehind` tells the kind. */
  readonly connection: Connection;
  /** Problems that do not prevent the use of the file, each with its line. */
  readonly warnings: readonly QuorateError[];
}

/** @throws QuorateError E_NO_FILE; QuorateErrors with every problem of the file */
export async function readConnectionFile(
  path: string,
  options: Omit<ReadOptions, "file"> = {},
): Promise<ConnectionReading> {
  const named = readFileText(path, options);
  return readConnectionText(named.text, named.options);
}

/** @throws QuorateErrors with every problem of the text */
export function readConnectionText(text: string, options: ReadOptions): ConnectionReading {
  const parsed = parseFile(text, options);
  if (!namesOnlyEndpoints(parsed.value)) {
    const { spec, warnings } = specIn(parsed);
    return { connection: spec, warnings };
  }
  const words = options.file === "cluster.yaml" ? [] : ["-f", options.file];
  const connection = { ...connectionIn(parsed), words };
  return {
    connection,
    warnings: parsed.locate([
      ...timeZoneWarnings(connection),
      ...recipientWarnings(connection),
      ...valuelessWarnings(parsed.valueless),
    ]),
  };
}

function connectionIn({ value, context, unread, locate }: ParsedFile): Connection {
  const checked = checkAgainst(
    connectionFileSchema,
    () => z.toJSONSchema(connectionFileSchema, { io: "input" }),
    value,
  );
  const found =
    "file" in checked ? judgeConnectionFile(checked.file, context) : checked.problems.map(withPasswordAdvice);
  const reported = new Set(unread.map(({ path }) => pathText(path)));
  const problems = [...unread, ...found.filter(({ path }) => !reported.has(pathText(path)))];
  if (problems.length > 0 || !("file" in checked)) throw new QuorateErrors(locate(problems));
  return resolveConnection(checked.file, context);
}

const withPasswordAdvice = (problem: Problem): Problem =>
  pathText(problem.path) === "password"
    ? { ...problem, expected: "password-file", next: "write the password in a file that `password-file` names" }
    : problem;
