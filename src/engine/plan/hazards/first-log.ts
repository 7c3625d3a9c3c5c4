/** A join that would fail shows that only after the member's removal. */
import { advertisingFlag as flag } from "../../observe/advertised-peers.ts";
import { settingOf } from "../../observe/member-start.ts";
import { reachableHost } from "../../observe/observation.ts";
import { joinsOnSnapshot } from "../../steps/first-log.ts";
import type { HazardContext } from "../hazards.ts";
import { refuse, type Plan, type Problem } from "../plan.ts";
import { again, byHand, joined } from "../../../base/errors/advice.ts";
import { generally } from "../../../base/errors/instructions.ts";

export function firstLogHazards({ spec, observation }: HazardContext, { stages }: Plan): Problem[] {
  const joiner = stages
    .flatMap(({ steps }) => steps)
    .flatMap((step) => (step.kind === "start-member" && step.joinsByLog === true ? [step.member] : []))
    .find((member) => joinsOnSnapshot(spec, (name) => observation.hosts[name], member));
  if (joiner === undefined) return [];
  const hasV2 = spec.members.some(
    (one) => settingOf(one, reachableHost(observation, one.name), "enable-v2") === "true",
  );
  if (!hasV2) return [];
  if (spec.startScripts?.[joiner]?.needsDatabase === true) {
    const why = `the start script of ${joiner} looks for a database, and a snapshot would lack the keys of the v2 API`;
    return [refuse("E_START_SCRIPT", joiner, why, "let the script look for the directory `member` instead")];
  }
  const message = `${joiner} could not join: ${flag} does not show it the way to the leader, and a snapshot would lack the keys of the v2 API`;
  const advice = generally(
    byHand`set ${flag} to each member's listed peer URL, restart the members one at a time`,
    again,
    joined("; ", byHand`expect a short outage at each restart while another member is down`),
  );
  return [refuse("E_ADOPT_LAYOUT", joiner, message, advice)];
}
