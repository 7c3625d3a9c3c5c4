/** What a mistyped value may have been meant to be, by its own text alone. Pure. */
import { settingValue } from "../../../../cluster-file/flags/kinds.ts";
import { distance, nearest } from "../../../../cluster-file/text/nearest.ts";
import { choicesOf, isNumeric } from "./refused-value.ts";
import { bare } from "./written.ts";

/** Without a comment after it, and without stray characters at its ends. */
export const withoutStrays = (text: string): string =>
  bare(text.replace(/\s+#.*$/, "").replace(/(?<=["'])[^\w"']+$/, "")).replace(
    /^(?!\.\.?\/)[^\w/$%[*-]+|[^\w/}\]*]+$/g,
    "",
  );

/** @returns the likeliest first */
export function cleanValues(flag: string, written: string): string[] {
  const text = withoutStrays(written);
  const choices = choicesOf(flag);
  const spelt = [
    settingValue(flag, text),
    choices && (nearest(text, choices) ?? (choices.length === 1 ? choices[0] : undefined)),
  ];
  const parts = flag.endsWith("-urls") ? text.split(/\s*[,; ]\s*(?=\w+:\/)/) : [];
  const urls = ["http", "https"].map((scheme) => parts.map((url) => cleanUrl(url, scheme)).join());
  const thousands = isNumeric(flag) ? text.replace(/(?<=^\d+)k$/i, "000").replace(/[, ](?=\d{3})/g, "") : undefined;
  const nearer = urls.toSorted((a, b) => distance(a, text) - distance(b, text));
  const values = [text, ...spelt, thousands, ...nearer].filter((value) => value !== undefined);
  return [...new Set(values)].filter((value) => value !== "" && value !== bare(written));
}

/** @param meant replaces a scheme that is mistyped */
function cleanUrl(url: string, meant: string): string {
  const [, scheme = "", host = "", port] = /^([a-z]*)\W*?\/+\W*?(\[.*\]|[\w.-]+)\W+(\d+)\D*$/i.exec(url) ?? [];
  return port === undefined ? url : `${/^https?$/.test(scheme) ? scheme : meant}://${host}:${port}`;
}
