/** The page's own words. English is the key, so the compiler reports a text that has no Japanese. */
import { japanese } from "./japanese.js";

export type Word = keyof typeof japanese;

export const language = (): "en" | "ja" =>
  (localStorage.getItem("language") ?? navigator.language).startsWith("ja") ? "ja" : "en";

/** @param values replace {0}, {1} and so on */
export const t = (word: Word, ...values: readonly (string | number)[]): string =>
  ((language() === "ja" && japanese[word]) || word).replaceAll(/\{(\d)\}/g, (_, index) =>
    String(values[Number(index)]),
  );
