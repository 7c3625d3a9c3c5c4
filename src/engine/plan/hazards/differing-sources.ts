/** No member is added while it could copy a wrong value. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { HashComparison } from "../../observe/hashes.ts";
import type { HazardContext } from "../hazards.ts";
import type { Problem } from "../plan.ts";

/** @param sources the comparison of the voters that a new member may copy; undefined when none is added */
export function differingSourceHazards(
  { spec, facts, goal }: HazardContext,
  sources: HashComparison | undefined,
): Problem[] {
  if (sources?.verdict !== "differ") return [];
  const [odd] = sources.odd;
  // Of two odd members, one has to be rebuilt first.
  if (goal === "rebuilt" && odd !== undefined && !sources.odd.some((name) => facts.members[name]?.leader)) return [];
  const names = sources.members.map(({ name }) => name).join(", ");
  const message = `the data of ${names} differs at revision ${sources.revision}, and a new member could copy a wrong value`;
  const advice = odd === undefined ? {} : adviceFor(spec, byHand`run ${quorate("rebuild", odd)} first`);
  return [{ code: "E_HASH_SPLIT", member: undefined, message, severity: "refuse", ...advice }];
}
