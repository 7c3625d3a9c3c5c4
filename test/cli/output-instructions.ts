/** The JSON of what mends a fault. */
import { z } from "zod";

const commands = z.array(z.array(z.string()));

export const instructions = {
  next: z.string().describe("All steps in one sentence."),
  remedies: z.array(z.looseObject({ kind: z.string() })).describe("What is to be done, the same on every platform."),
  steps: z.array(
    z.strictObject({
      text: z.string(),
      commands,
      if: z.string().optional().describe("The step applies only if this is true."),
      otherwise: z.literal(true).optional().describe("It applies only if the branch before it does not."),
    }),
  ),
  commands: commands.describe("Those of all steps, as lists of arguments."),
};

/** Beside a `next` or `do` that was made of remedies. */
export const ifRemedies = {
  remedies: instructions.remedies.optional(),
  steps: instructions.steps.optional(),
  commands: instructions.commands.optional(),
};

/** Of a plan. */
export const problem = z.strictObject({
  code: z.string(),
  member: z.string().optional(),
  client: z.string().optional(),
  message: z.string(),
  severity: z.enum(["refuse", "degraded", "warn"]),
  passing: z.literal(true).optional(),
  limits: z.literal(true).optional(),
  expected: z.string().optional(),
  found: z.string().optional(),
  next: z.string().optional(),
  ...ifRemedies,
});
