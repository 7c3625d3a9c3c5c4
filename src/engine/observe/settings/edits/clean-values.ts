/** What a mistyped value may have been meant to be, by its own text alone. Pure. */
import { settingValue } from "../../../../cluster-file/flags/kinds.js";
import { nearest } from "../../../../cluster-file/text/nearest.js";
import { choicesOf } from "./refused-value.js";
import { bare } from "./written.js";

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
  const spelt = [settingValue(flag, text), choices && nearest(text, choices)];
  const urls = flag.endsWith("-urls")
    ? [
        text
          .split(/\s*[,; ]\s*(?=\w+:\/)/)
          .map(cleanUrl)
          .join(),
      ]
    : [];
  const values = [text, ...spelt, ...urls].filter((value) => value !== undefined);
  return [...new Set(values)].filter((value) => value !== "" && value !== bare(written));
}

function cleanUrl(url: string): string {
  const [, scheme = "", host = "", port] = /^([a-z]*)\W*?\/+\W*?(\[.*\]|[\w.-]+)\W+(\d+)\D*$/i.exec(url) ?? [];
  if (port === undefined) return url;
  return `${/s/i.test(scheme) ? "https" : "http"}://${host}:${port}`;
}
