/** The page's own words. English is the key, so the compiler reports a text that has no Japanese. */
import { japanese } from "./japanese.ts";

export type Word = keyof typeof japanese;

export const isWord = (text: string): text is Word => Object.hasOwn(japanese, text);

export const language = (): "en" | "ja" =>
  (localStorage.getItem("language") ?? navigator.language).startsWith("ja") ? "ja" : "en";

/** These values of the API are not the words that people know. */
const english: Partial<Record<Word, string>> = {
  proven: "restore-tested",
  "last proven": "last restore-tested",
  "no rules": "no rules, so all are kept",
  proof: "test restore",
  held: "passed",
  kept: "passed",
  broken: "violated",
  "not shown": "skipped",
};

/** @param values replace {0}, {1} and so on */
export const t = (word: Word, ...values: readonly (string | number)[]): string =>
  ((language() === "ja" && japanese[word]) || english[word] || word).replaceAll(/\{(\d)\}/g, (_, index) =>
    String(values[Number(index)]),
  );
