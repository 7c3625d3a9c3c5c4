/** A join that would fail shows that only after the member's removal. */
import { namesText } from "../../../base/errors/advice.js";
import { memberNamed } from "../../../cluster-file/spec.js";
import { advertisingFlag as flag, unadvertisedPeers } from "../../observe/advertised-peers.js";
import { ownersProgramOf } from "../../steps/first-start.js";
import type { HazardContext } from "../hazards.js";
import { refuse, type Plan, type Problem } from "../plan.js";

export function firstLogHazards({ spec, observation }: HazardContext, { stages }: Plan): Problem[] {
  const joining = stages
    .flatMap(({ steps }) => steps)
    .flatMap((step) => (step.kind === "start-member" && step.joinsByLog === true ? [step.member] : []));
  return joining
    .flatMap((joiner): Problem[] => {
      // One that has joined may lead by the time that the next joins.
      const lack = unadvertisedPeers(spec, (name) => observation.hosts[name], joiner);
      if (lack === undefined || ownersProgramOf(spec, memberNamed(spec, joiner)) !== undefined) return [];
      const settings = `the settings of ${namesText(lack.members)} have no ${flag}`;
      if (!lack.mayLead) {
        const message = `${settings}, and ${joiner} can join only if those of the others have it`;
        return [
          refuse("E_ADOPT_LAYOUT", joiner, message, "name every member's host with --ssh, so that they are read"),
        ];
      }
      const message = `${joiner} could not join: ${settings}, so it would look for the leader on localhost`;
      const next = `set ${flag} to each member's peer URL, restart one at a time, and run the same command again; with a member down, each restart interrupts the quorum`;
      return [refuse("E_ADOPT_LAYOUT", joiner, message, next)];
    })
    .slice(0, 1);
}
