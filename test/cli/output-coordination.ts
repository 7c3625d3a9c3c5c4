/** The shapes of what plans say about leaders, locks and leases. */
import { z } from "zod";

const text = z.string();
const staleKeys = z.array(z.strictObject({ key: text, api: z.enum(["v2", "v3"]), reason: text }));
const leases = { locks: z.array(text), leasedKeys: z.number() };

const definition = z.strictObject({
  key: text,
  api: z.enum(["v2", "v3"]),
  role: z.enum(["config", "initialize"]),
  gets: z.enum(["present", "old"]),
  isInOldData: z.boolean(),
  difference: text.optional(),
  effectOfOld: text,
  command: text.optional(),
});

export const coordination = z.strictObject({
  leftOut: staleKeys,
  keptByExact: staleKeys,
  definitions: z.array(definition).optional(),
  whyOld: text.optional(),
  ...leases,
});

const skippedKey = z.strictObject({
  key: text.optional(),
  keyBase64: text.optional(),
  cause: z.enum(["exists", "written-anew", "patroni", "live-lease", "live-lock", "past-holder"]),
  reason: text,
});

export const keysCoordination = { type: z.literal("keys-coordination"), skipped: z.array(skippedKey), ...leases };
