/** What an error code means and what to do about it, from the reference that comes with the package. */
import { catalogue } from "../../base/errors/catalogue.ts";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import { byHand, withoutCluster } from "../../base/errors/advice.ts";
import { packageText } from "../../base/files/package-file.ts";

export interface Explanation {
  readonly code: ErrorCode;
  readonly title: string;
  /** What to do, unless the error itself has more specific advice. */
  readonly next: string;
  /** Markdown. */
  readonly text: string;
}

/** @param asked in upper or lower case. @throws QuorateError E_USAGE when there is no such code */
export function explain(asked: string): Explanation {
  const code = asked.toUpperCase();
  if (!isCode(code)) {
    const remedies = [byHand`see ${withoutCluster("explain")} for all of them`];
    throw new QuorateError("E_USAGE", `there is no error code ${asked}`, { found: asked, remedies });
  }
  const page = packageText("docs", "reference", "errors.md");
  const { title, next } = catalogue[code];
  return { code, title, next, text: sectionOf(page, code) };
}

const isCode = (text: string): text is ErrorCode => Object.hasOwn(catalogue, text);

/** The text below `## CODE` up to the next heading; the catalogue's advice when the page has no such section. */
export function sectionOf(page: string, code: ErrorCode): string {
  const [, section] = page.split(new RegExp(`^## ${code}$`, "m"));
  const text = section?.split(/^## /m)[0]?.trim();
  return text === undefined || text === "" ? `What to do: ${catalogue[code].next}.` : text;
}
