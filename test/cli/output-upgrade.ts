/** The JSON of `upgrade --check`. */
import { z } from "zod";
import { instructions } from "./output-instructions.ts";

const findings = z.array(
  z.strictObject({ id: z.string(), members: z.array(z.string()), what: z.string(), ...instructions }),
);

export const upgradeCheck = {
  verdict: z.enum(["ready", "blocked", "not-fully-checked"]),
  to: z.string(),
  members: z.array(
    z.strictObject({
      name: z.string(),
      version: z.string().optional(),
      read: z.array(z.enum(["status", "settings", "database", "WAL"])),
      trial: z.enum(["started", "failed", "left-out"]),
    }),
  ),
  obstacles: findings,
  warnings: findings,
  unseen: findings,
};
