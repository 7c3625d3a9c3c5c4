/** Reads `serve.yaml` with the reader of cluster files, so that its problems are reported in the same way. */
import * as z from "zod/mini";
import { locatedErrors, readNamed } from "../../cluster-file/load.ts";
import type { Problem, YamlPath } from "../../cluster-file/problem.ts";
import { checkAgainst } from "../../cluster-file/shape/check.ts";
import { decodeText, plainValue, readDocument, type Environment } from "../../cluster-file/text/document.ts";
import { QuorateErrors } from "../../base/errors/errors.ts";
import { configSchema, type ConfigFile } from "./config-schema.ts";

/** @throws QuorateError E_NO_FILE; QuorateErrors with every problem of the file */
export function readConfigFile(cwd: string, file: string, env: Environment): ConfigFile {
  const document = readDocument(decodeText(readNamed(cwd, file), file), file);
  if (Array.isArray(document)) throw new QuorateErrors(document);
  const { value = {}, problems: unread, valueless } = plainValue(document.document, env);
  const problems = [...unread, ...valueless.filter((path) => path.length === 2 && path[0] === "users").map(noRole)];
  const checked = checkAgainst(configSchema, () => z.toJSONSchema(configSchema, { io: "input" }), value);
  if ("file" in checked && problems.length === 0) return checked.file;
  const all = [...problems, ...("problems" in checked ? checked.problems : [])];
  const next = "correct it; docs/serve.md#configuration lists every field";
  throw new QuorateErrors(
    locatedErrors(
      all.map((problem) => ({ next, ...problem })),
      document,
      file,
    ),
  );
}

const noRole = (path: YamlPath): Problem => ({
  code: "E_SPEC_MISSING",
  path,
  atKey: true,
  message: `the user ${String(path[1])} has no role`,
  expected: "operator or viewer",
  found: "nothing",
  next: "write `operator` or `viewer` after the name, or remove the line",
});
