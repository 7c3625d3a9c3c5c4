/**
 * An operator's records of one cluster as one value, which `quorate state export` writes and `quorate state import`
 * reads. It is plain JSON, so that it can be read without quorate after decryption.
 */
import { posix } from "node:path";
import * as z from "zod/mini";
import { QuorateError } from "../../base/errors/errors.ts";
import { jsonIn } from "../../base/files/json.ts";

/** Paths are relative to the cluster's state folder, with "/" between their parts. */
const entry = z.union([
  z.strictObject({ path: z.string(), base64: z.string() }),
  z.strictObject({ path: z.string(), link: z.string() }),
]);

const bundle = z.strictObject({
  format: z.literal("quorate-state-1"),
  cluster: z.string().check(z.minLength(1)),
  /** ISO 8601. */
  exportedAt: z.string(),
  /** USER@MACHINE. */
  exportedBy: z.string(),
  /** Text of the cluster file at that time. */
  clusterFile: z.string(),
  hasCaKey: z.boolean(),
  entries: z.array(entry),
});

export type RecordsBundle = z.infer<typeof bundle>;
export type RecordsEntry = z.infer<typeof entry>;

export const bundleText = (value: RecordsBundle): string => `${JSON.stringify(value)}\n`;

/** @throws QuorateError E_STATE_FILE when the text is not such a bundle, or names a path outside the state folder */
export function parseBundle(text: string, where: string): RecordsBundle {
  const parsed = bundle.safeParse(jsonIn(text), { error: z.locales.en().localeError });
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    throw unusable(where, `${issue?.path.join(".") ?? ""}: ${issue?.message ?? "not understood"}`);
  }
  for (const one of parsed.data.entries) {
    if (!isInside(one.path))
      throw unusable(where, `the path ${JSON.stringify(one.path)} is outside the state directory`);
    if ("link" in one && (one.link.includes("/") || one.link.startsWith(".")))
      throw unusable(where, `the link ${JSON.stringify(one.path)} leads out of its directory`);
  }
  return parsed.data;
}

const isInside = (path: string): boolean =>
  path !== "" && path === posix.normalize(path) && !path.startsWith("/") && path !== ".." && !path.startsWith("../");

const unusable = (where: string, found: string): QuorateError =>
  new QuorateError("E_STATE_FILE", `${where} is not a state file that this quorate can read`, {
    where,
    expected: "a file written by `quorate state export`, format quorate-state-1",
    found,
  });
