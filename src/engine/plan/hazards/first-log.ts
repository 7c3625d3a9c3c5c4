/**
 * A member that joins with an empty WAL knows no other member. It answers the leader at the URL that the leader
 * advertises in its requests, which comes from the leader's settings and not from the member list.
 */
import { namesText } from "../../../base/errors/advice.js";
import { isAnyAddress } from "../../../cluster-file/any-address.js";
import type { MemberSpec } from "../../../cluster-file/spec.js";
import { clusterTargetOf, hasPlace } from "../../../cluster-file/target.js";
import { startOf } from "../../observe/member-start.js";
import { reachableHost } from "../../observe/observation.js";
import type { HazardContext } from "../hazards.js";
import { refuse, type Plan, type Problem } from "../plan.js";

const flag = "initial-advertise-peer-urls";

export function firstLogHazards(context: HazardContext, { stages }: Plan): Problem[] {
  const { spec } = context;
  const joining = stages
    .flatMap(({ steps }) => steps)
    .flatMap((step) => (step.kind === "start-member" && step.joinsByLog === true ? [step.member] : []));
  const [joiner] = joining;
  // In a workload, a script of the image may set the flag.
  if (joiner === undefined || clusterTargetOf(spec).kind !== "machines") return [];
  const others = spec.members.filter(({ name }) => !joining.includes(name));
  const lacking = (members: readonly MemberSpec[]): string[] =>
    members.filter((member) => advertisesLoopback(context, member)).map(({ name }) => name);
  const known = lacking(others);
  if (known.length > 0) {
    const message = `${joiner} could not join: the settings of ${namesText(known)} have no ${flag}, so it would look for the leader on localhost`;
    const next = `set ${flag} to each member's peer URL, restart one at a time, and run the same command again; with a member down, each restart interrupts the quorum`;
    return [refuse("E_ADOPT_LAYOUT", joiner, message, next)];
  }
  // Members are usually set up alike, and the failure would show only after the removal.
  const own = lacking(spec.members);
  if (own.length === 0 || others.every((member) => hasPlace(spec, member))) return [];
  const message = `the settings of ${namesText(own)} have no ${flag}, and ${joiner} can join only if those of the others have it`;
  return [refuse("E_ADOPT_LAYOUT", joiner, message, "name every member's host with --ssh, so that they are read")];
}

function advertisesLoopback({ observation }: HazardContext, member: MemberSpec): boolean {
  const flags = startOf(member, reachableHost(observation, member.name))?.flags ?? {};
  const listened = flags["listen-peer-urls"]?.value.split(",")[0];
  if (listened === undefined || flags[flag] !== undefined || !URL.canParse(listened)) return false;
  // For a listener on every address, etcd advertises that of the default route, with http.
  const { hostname, protocol } = new URL(listened);
  return !(isAnyAddress(hostname) && protocol === "http:");
}
