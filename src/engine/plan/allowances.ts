/** What a plan has announced that it leaves as it is. The final comparison does not count that as a deviation. */
import { heldForClients } from "./clients/client-waits.js";
import { leftAloneIn } from "./left-alone.js";
import type { Plan } from "./plan.js";

export const allowancesOf = (plan: Plan): Record<"held" | "required" | "leftAlone", string[]> => ({
  ...heldForClients(plan),
  leftAlone: leftAloneIn(plan),
});
