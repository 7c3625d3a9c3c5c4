/** The lines of `quorate migrate --json`. */
import { z } from "zod";

const text = z.string();
const format = z.literal(1);

export const migrationEvents = [
  z.strictObject({
    format,
    type: z.literal("migration-plan"),
    cluster: text,
    statefulSet: text,
    direction: z.enum(["forward", "back"]),
    from: text,
    to: text,
    continues: z.boolean(),
    pods: z.array(text),
    secret: text,
    notes: z.array(text),
    obstacles: z.array(z.strictObject({ message: text, next: text })),
  }),
  z.strictObject({
    format,
    type: z.literal("migration-step"),
    kind: z.enum(["image", "backup", "save", "define", "transfer", "replace", "compare", "close"]),
    text,
    pod: text.optional(),
  }),
  z.strictObject({
    format,
    type: z.literal("migration-result"),
    outcome: z.enum(["done", "unchanged", "planned", "written"]),
    image: text,
    backup: text.nullish(),
    files: z.array(text),
  }),
] as const;
