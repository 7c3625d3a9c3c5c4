/** A section of the reference, for a terminal. */
import { posix } from "node:path";
import { hanging } from "./wrap.ts";

const link = /\[([^\]]+)\]\(([^)#]*)[^)]*\)/g;
const bullet = "* ";

/** @param markdown paragraphs and lists of a page in docs/reference */
export function manualLines(markdown: string, width: number): string[] {
  const text = markdown
    .replaceAll(link, (_, words: string, page: string) =>
      page === "" ? words : `${words} (${posix.join("docs/reference", page)})`,
    )
    .replaceAll("**", "");
  return text.split(/\n{2,}/).flatMap((block, index) => {
    const lines = block.split(/\n(?=\* )/).flatMap((item) => itemLines(item, width));
    return index === 0 ? lines : ["", ...lines];
  });
}

function itemLines(item: string, width: number): string[] {
  const label = item.startsWith(bullet) ? bullet : "";
  return hanging(label, item.slice(label.length).replaceAll(/\n */g, " "), width);
}
