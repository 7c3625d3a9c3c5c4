/** The tags that say how a test file runs. A file has them in its head comment, each after `@module-tag`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../lab/folders.ts";

export const fileTags = {
  slow: "Unit tests that take two seconds or more, or need a program. `npm test` leaves them to the gate.",
  "control-plane": "Runs Kubernetes' control plane. No second one runs beside it.",
  alone: "Its faults are delays, so nothing runs beside it.",
  downloads: "Tests a download itself, and so stays in this machine's network. It listens on no port.",
  mocks: "Replaces a module, or spies on its exports. Vite loads all that it imports, which is slower than Node.",
} as const;

const read = new Map<string, readonly string[]>();

/** The tags in a test file's own text, which are needed before vitest has loaded the file. */
export function tagsIn(file: string): readonly string[] {
  const find = (): string[] =>
    readFileSync(join(project, file), "utf8").match(/(?<=tags: \["|\* @module-tag )[\w/-]+/g) ?? [];
  if (!read.has(file)) read.set(file, find());
  return read.get(file) ?? [];
}

export const hasTag = (file: string, tag: keyof typeof fileTags): boolean => tagsIn(file).includes(tag);
