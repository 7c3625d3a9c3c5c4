/** One line of an export of keys, or what is wrong with it. A line is never quoted: it may contain a secret. */
import * as z from "zod/mini";
import { jsonIn } from "../../base/files/json.ts";

const leaseId = z
  .string("a text of 1 to 16 hexadecimal digits")
  .check(z.regex(/^[\da-fA-F]{1,16}$/, "a text of 1 to 16 hexadecimal digits"));
const text = z.optional(z.string("a text in quotes"));
const shapes = {
  keys: z.object({
    type: z.literal("keys"),
    format: z.literal(1, "1: this quorate reads only format 1"),
    revision: z.string("digits in quotes").check(z.regex(/^\d+$/, "digits in quotes")),
    prefixBase64: z.base64("base64"),
  }),
  lease: z.strictObject({
    type: z.literal("lease"),
    id: leaseId,
    ttl: z.int("a whole number of seconds").check(z.positive("above 0")),
  }),
  key: z.strictObject({
    type: z.literal("key"),
    key: text,
    keyBase64: text,
    value: text,
    valueBase64: text,
    lease: z.optional(leaseId),
  }),
  end: z.strictObject({ type: z.literal("end"), keys: z.int("the number of keys") }),
} as const;

export type Entry = z.output<(typeof shapes)[keyof typeof shapes]>;

/** @param json without white space around it @returns the entry, or why the line is none */
export function parseEntry(json: string): Entry | string {
  const value = jsonIn(json);
  if (value === undefined) return whyNotJson(json);
  if (Array.isArray(value)) return "this is a JSON array, not one object per line; `jq -c '.[]'` converts it";
  if (typeof value !== "object" || value === null) return "this is not a JSON object";
  if ("header" in value || "kvs" in value) return "this is the output of etcdctl, not of `quorate export keys`";
  if (!("type" in value)) return "the field `type` is missing";
  const { type } = value;
  if (typeof type !== "string" || !Object.hasOwn(shapes, type)) return "`type` must be keys, lease, key or end";
  const shape = shapes[type as keyof typeof shapes];
  const result = shape.safeParse(value);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  if (issue === undefined || issue.code === "unrecognized_keys")
    return `this line has an unknown field; known here: ${Object.keys(shape.shape).join(", ")}`;
  const field = String(issue.path[0]);
  return field in value ? `\`${field}\` must be ${issue.message}` : `the field \`${field}\` is missing`;
}

function whyNotJson(json: string): string {
  if (json === "{") return "this object is spread over several lines; `jq -c .` puts each on one";
  if (json === "[") return "this is a JSON array, not one object per line; `jq -c '.[]'` converts it";
  if (/^(#|\/\/|```)/.test(json)) return "this is a comment or Markdown, which JSON lines cannot have";
  if (/,\s*\}?$/.test(json)) return "a comma follows the last value of this line";
  if (!json.startsWith("{")) return "this is not JSON, as `quorate export keys` writes it";
  return json.endsWith("}") ? "this is not valid JSON" : "this line does not end with }: it may be cut off";
}

/** The bytes of the field NAME or NAMEBase64, or why there are none. */
export function bytesIn(name: "key" | "value", plain: string | undefined, base64: string | undefined): Buffer | string {
  if (plain !== undefined && base64 !== undefined) return `this line has both \`${name}\` and \`${name}Base64\``;
  if (plain !== undefined)
    return /\p{Cs}/u.test(plain)
      ? `\`${name}\` has half of a surrogate pair, which is no character; write such bytes as \`${name}Base64\``
      : Buffer.from(plain);
  if (base64 === undefined) return `this line has neither \`${name}\` nor \`${name}Base64\``;
  const bytes = Buffer.from(base64, "base64");
  return bytes.toString("base64") === base64 ? bytes : `\`${name}Base64\` is not standard base64 with padding`;
}
