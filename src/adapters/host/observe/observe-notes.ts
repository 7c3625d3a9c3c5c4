/** Parses the output of notes.sh. */
import { posix } from "node:path";
import type { BesideData } from "../in-place.ts";
import type { Sections } from "./observe-sections.ts";

const mostNames = 200;

export function besideDataIn(sections: Sections, directories: readonly string[]): BesideData {
  const listed = Object.entries(sections.perPath("beside", directories))
    .map(([directory, text]) => [directory, text.split("\n").filter(Boolean)] as const)
    .filter(([, names]) => names.length <= mostNames);
  const texts = Object.entries(sections.perPath("notes", directories)).flatMap(([directory, lines]) =>
    [...lines.matchAll(/^(?!\.quorate)(\.?\w[\w.-]*)\/ *([\da-f]*) *$/gm)].map(
      ([, name = "", text = ""]) => [posix.join(directory, name), text] as const,
    ),
  );
  return { names: Object.fromEntries(listed), texts: Object.fromEntries(texts) };
}
