/** A member that has never joined may run all the same, and a start does not help it then. */
import { byHand } from "../../../../base/errors/advice.ts";
import type { Found } from "../../finding.ts";
import type { Peer } from "../peers/roster.ts";

/** @returns the parts of a finding that differ when something answers at the member's peer URL */
export function ifItRuns({ name, url = "its peer URL", seen }: Pick<Peer, "name" | "url" | "seen">): Partial<Found> {
  if (seen.peerPortAnswers !== true) return {};
  return {
    certainty: "likely",
    what: `${name} was added, and runs at ${url}, but has not joined`,
    evidence: [`the member list has no client URL of ${name}`, `${url} answers`],
    remedies: [byHand`give doctor the log of the etcd at ${url} with --logs FILE, which shows why it cannot join`],
  };
}
