/** What a plan has announced that it leaves as it is. The final comparison does not count that as a deviation. */
import { heldForClients } from "./clients/client-waits.ts";
import { leftAloneIn } from "./left-alone.ts";
import type { Plan } from "./plan.ts";

export const allowancesOf = (plan: Plan): Record<"held" | "required" | "leftAlone", string[]> => ({
  ...heldForClients(plan),
  leftAlone: leftAloneIn(plan),
});
