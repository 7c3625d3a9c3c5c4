/** A join that would fail shows that only after the member's removal. */
import { namesText } from "../../../base/errors/advice.js";
import { compareVersions } from "../../../base/versions/versions.js";
import { memberNamed } from "../../../cluster-file/spec.js";
import { advertisingFlag as flag, advertisingShortNames, unadvertisedPeers } from "../../observe/advertised-peers.js";
import { ownersProgramOf } from "../../steps/first-start.js";
import type { HazardContext } from "../hazards.js";
import { refuse, type Plan, type Problem } from "../plan.js";

export function firstLogHazards({ spec, observation, request }: HazardContext, { stages }: Plan): Problem[] {
  const joining = stages
    .flatMap(({ steps }) => steps)
    .flatMap((step) => (step.kind === "start-member" && step.joinsByLog === true ? [step.member] : []));
  return joining
    .flatMap((joiner): Problem[] => {
      const short = advertisingShortNames(spec, joiner);
      // The data with which it would start needs the term, which etcd stores since 3.5, and lacks the v2 keys.
      if (
        short.some(({ settings }) => compareVersions(request.version, "3.5.0") < 0 || settings["enable-v2"] === "true")
      ) {
        const names = namesText(short.map(({ name }) => name));
        const message = `${joiner} could not join: it would look for ${names} at the short names in their ${flag}`;
        return [refuse("E_ADOPT_LAYOUT", joiner, message, `set ${flag} to each member's URL in initial-cluster`)];
      }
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
