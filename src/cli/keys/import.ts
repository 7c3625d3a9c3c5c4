/** `quorate import keys FILE`: write the keys of `quorate export keys` into the running cluster. */
import { createReadStream } from "node:fs";
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { exportLines } from "../../data/keys/export-lines.ts";
import { withExportedKeys } from "../../data/keys/read-export.ts";
import type { Session } from "../session.ts";
import { writeKeys, type WriteOptions } from "./write.ts";

interface ImportOptions extends WriteOptions {
  readonly partial?: boolean;
}

export async function run(session: Session, [file = "-"]: readonly string[], options: ImportOptions): Promise<number> {
  const { terminal } = session;
  if (file === "-" && terminal.interactive)
    throw new QuorateError("E_USAGE", "name a file, or send it to standard input");
  const source = file === "-" ? "standard input" : file;
  // A stream's error is uncaught until the loop over it begins, so the file is opened only then.
  async function* lines(): AsyncGenerator<string> {
    yield* exportLines(file === "-" ? terminal.in : createReadStream(resolve(terminal.cwd, file)), source);
  }
  return withExportedKeys(lines(), { source, partial: options.partial }, (keys) => writeKeys(session, keys, options));
}
