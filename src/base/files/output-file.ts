/** The files that doctor and drills write. They name hosts and keys, so only their owner may read them. */
import { access, constants, lstat } from "node:fs/promises";
import { dirname } from "node:path";
import { QuorateError } from "../errors/errors.ts";
import { readStart, whyUnreadable } from "./bounded-file.ts";
import { replaceFile } from "./durable-file.ts";
import { ignoreFileInGit } from "./git-ignore.ts";

const beginnings = {
  bundle: /^\{"format":\d+,"kind":"bundle of doctor"/,
  history: /^\{"format":\d+,"startedAt":/,
  html: /^<!doctype html/i,
} as const;

const unwritable = (path: string, why: string, cause?: unknown): QuorateError =>
  new QuorateError("E_BUNDLE", `${path} cannot be written: ${why}`, { where: path, next: "name another file", cause });

/**
 * Called before anything is collected. Only a file of the same kind is replaced, since a log or a cluster file is
 * easily named by mistake.
 * @throws QuorateError E_BUNDLE
 */
export async function demandWritable(path: string, kind: keyof typeof beginnings): Promise<void> {
  let isFree: boolean;
  try {
    await access(dirname(path), constants.W_OK);
    const found = await lstat(path).catch(() => undefined);
    const isOwn = (): boolean => beginnings[kind].test(readStart(path, 100).toString());
    isFree = found === undefined || (found.isFile() && (found.size === 0 || isOwn()));
  } catch (cause) {
    throw unwritable(path, whyUnreadable(cause), cause);
  }
  if (!isFree) throw unwritable(path, `it exists, and is no ${kind === "html" ? "HTML file" : kind}`);
}

/** @throws QuorateError E_BUNDLE */
export async function writeOutput(path: string, text: string): Promise<void> {
  try {
    await ignoreFileInGit(path);
    await replaceFile(path, text, 0o600);
  } catch (cause) {
    throw cause instanceof QuorateError ? cause : unwritable(path, whyUnreadable(cause), cause);
  }
}
