/**
 * Builds the single values of the schema from their forms. Other spellings of a value end here, so the rules see only
 * one.
 */
import * as z from "zod/mini";
import { withoutTagPrefix } from "../../base/versions/versions.ts";
import {
  durationPattern,
  expectedDuration,
  expectedSize,
  parseDuration,
  parseSize,
  sizePattern,
} from "../quantities.ts";
import { flagPattern, parseFlag } from "../text/spelling.ts";

/** A required value. */
export function one(form: keyof typeof forms, description: string) {
  const { pattern, expected, also, fits = () => true, usual = (written) => written }: Form = forms[form];
  const meta = {
    ...(description === "" ? {} : { description }),
    ...(also === undefined ? {} : { type: ["string", ...also] }),
  };
  const error = ({ input }: { readonly input?: unknown }): string =>
    typeof expected === "string" ? expected : expected(typeof input === "string" ? input : "");
  return z.string({ error }).check(
    z.regex(pattern, { error }),
    z.refine((written) => !pattern.test(written) || fits(written), { error }),
    z.overwrite(usual),
    z.meta(meta),
  );
}

/** A value of any type that may be absent. */
export const optional = <T extends z.core.SomeType>(type: T, description: string) =>
  z.optional(type).check(z.describe(description));

/** A single value that may be absent. */
export const text = (form: keyof typeof forms, description: string) => z.optional(one(form, description));

export const listOf = (form: keyof typeof forms, description: string) =>
  several(one(form, "")).check(z.describe(description));

/**
 * A list, for which one value may stand.
 * @param separator a single value with this in it may be meant as several, and is refused
 */
export function several<T, Written = string>(
  item: z.ZodMiniType<T, Written>,
  separator: RegExp = /[\s,]/,
): z.ZodMiniType<T[], Written | Written[]> {
  const toList = z.transform((written: T | T[], { issues }): T[] => {
    if (Array.isArray(written)) return written;
    const message = 'a list, since this could be one value or several: [a, b], or ["a, b"] for one';
    if (typeof written === "string" && separator.test(written))
      issues.push({ code: "custom", input: written, message });
    return [written];
  });
  return z.pipe(z.union([z.array(item), item]), toList);
}

export const choice = <const T extends readonly [string, ...string[]]>(values: T, description: string) =>
  optional(z.enum(values), description);

/** A form that a single value of the cluster file can have, for the schema and for editors. */
interface Form {
  readonly pattern: RegExp;
  /** Completes "expected …" in messages. */
  readonly expected: string | ((written: string) => string);
  /** What a pattern cannot check. */
  readonly fits?: (written: string) => boolean;
  /** The one spelling that the rest of quorate gets. */
  readonly usual?: (written: string) => string;
  /** Other types that an editor's YAML parser may read the value as. */
  readonly also?: readonly ("integer" | "number" | "boolean")[];
}

const forms = {
  text: { pattern: /^\P{Cc}+$/u, expected: "one line of text" },
  name: { pattern: /^\S+$/, expected: "a name without spaces", also: ["number"] },
  address: { pattern: /^\P{Cc}+$/u, expected: "an IP address or a host name" },
  version: {
    pattern: /^\P{Cc}+$/u,
    expected: "an exact version, for example 3.5.30",
    also: ["number"],
    usual: withoutTagPrefix,
  },
  port: { pattern: /^-?\d{1,9}$/, expected: "a port number", also: ["integer"] },
  count: { pattern: /^\d{1,9}$/, expected: "a whole number", also: ["integer"] },
  share: {
    pattern: /^0?\.\d{1,6}$|^\d{1,2}%$/,
    expected: "a share between 0 and 1, for example 0.33 or 33%",
    also: ["number"],
  },
  flag: {
    pattern: flagPattern,
    expected: "true or false",
    also: ["boolean"],
    usual: (written) => parseFlag(written) ?? written,
  },
  duration: {
    pattern: durationPattern,
    expected: expectedDuration,
    fits: (written) => parseDuration(written) !== undefined,
  },
  size: {
    pattern: sizePattern,
    expected: expectedSize,
    also: ["integer"],
    fits: (written) => parseSize(written) !== undefined,
  },
  path: { pattern: /^\P{Cc}+$/u, expected: "a path" },
  url: { pattern: /^[^\s\p{Cc}]+$/u, expected: "a URL or an IP address" },
  cidr: { pattern: /^[0-9a-fA-F.:]+\/\d{1,3}$/, expected: "an address range, for example 172.30.0.0/16" },
  setting: {
    pattern: /^\P{Cc}*$/u,
    expected: "one line of text, a number, or true or false",
    also: ["number", "boolean"],
  },
} as const satisfies Record<string, Form>;
