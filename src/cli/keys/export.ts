/** `quorate export keys`. */
import { open, rm } from "node:fs/promises";
import { resolve } from "node:path";
import { pipeline } from "node:stream/promises";
import { QuorateError } from "../../base/errors/errors.ts";
import { ignoreFileInGit } from "../../base/files/git-ignore.ts";
import { exportKeys } from "../../data/keys/export-keys.ts";
import { keyText, parseKey } from "../../data/keys/key-text.ts";
import { jsonText } from "../../render/printable.ts";
import { exit, type Session } from "../session.ts";
import { chunksOf, printEach } from "./output.ts";
import { living, sourceOf, withKeys, type SourceOptions } from "./source.ts";

export function run(session: Session, options: SourceOptions & { readonly out?: string }): Promise<number> {
  const { out, prefix = "", from = options.vault === undefined ? living : "latest" } = options;
  const source = sourceOf(options.snapshot === undefined ? { ...options, from } : options);
  return withKeys(session, { ...options, checkHash: true }, source, async (keys) => {
    let count = 0;
    const entries = exportKeys(keys, parseKey(prefix));
    const lineOf = (entry: object): string => {
      if ("keys" in entry) count = Number(entry.keys);
      return jsonText(entry);
    };
    if (out === undefined) await printEach(session, entries, lineOf);
    else {
      await writeNewFile(resolve(session.terminal.cwd, out), chunksOf(entries, lineOf));
      session.note(`Wrote ${count} ${count === 1 ? "key" : "keys"} of revision ${keys.revision} to ${out}.`);
    }
    if (count === 0 && prefix !== "") session.warn(`! No key begins with "${keyText(parseKey(prefix))}".`);
    return exit.done;
  });
}

/** A file that is not complete is removed, so that the same command can run again. */
async function writeNewFile(path: string, text: AsyncIterable<string>): Promise<void> {
  const file = await open(path, "wx", 0o600).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== "EEXIST") throw error;
    throw new QuorateError("E_USAGE", "the file of --out exists, and an export overwrites none", {
      where: path,
      next: "name another file, or remove this one",
    });
  });
  try {
    await ignoreFileInGit(path);
    await pipeline(text, file.createWriteStream({ flush: true }));
  } catch (error) {
    await rm(path, { force: true });
    throw error;
  }
}
