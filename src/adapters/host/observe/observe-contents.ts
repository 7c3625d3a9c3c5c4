/** Parses the output of contents.sh. Pure; accepts any input. */
import type { DirectoryContent } from "../host.ts";
import type { Sections } from "./observe-sections.ts";

export function contentsIn(sections: Sections, paths: readonly string[]): Record<string, DirectoryContent> {
  const sizes = sections.perPath("sizes", paths);
  const digests = sections.perPath("content", paths);
  const linesOf = (text = ""): string[] => text.split("\n").filter((line) => line !== "");
  return Object.fromEntries(
    Object.entries(sections.perPath("names", paths)).map(([path, names]) => {
      const bytes = linesOf(sizes[path]).reduce((sum, size) => sum + (Number(size) || 0), 0);
      const digest = /^[0-9a-f]{64}/.exec(digests[path] ?? "")?.[0];
      return [path, { names: linesOf(names), bytes, ...(digest !== undefined && { digest }) }];
    }),
  );
}
