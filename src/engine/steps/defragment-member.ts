import { invariant } from "../../base/errors/errors.ts";
import { withMember, type Facts, type MemberFacts } from "../observe/facts.ts";
import { isHealthy, isVoter, quorum } from "../observe/quorum.ts";
import { hazardsOf } from "../../base/versions/hazards.ts";
import { failsAs } from "./ask-cluster.ts";
import type { StepBase, Refusal, RequestKind } from "./step.ts";

/** Defragment a member's database file. The member is unavailable meanwhile. */
export interface DefragmentMember extends StepBase<"defragment-member"> {
  /** The operator accepts that the cluster is unavailable meanwhile. */
  readonly downtime: boolean;
}

/** Milliseconds: 3 to 6 s per GB of file were measured, and disks can be ten times slower. */
const deadline = 1_800_000;

export const defragmentMember: RequestKind<DefragmentMember> = {
  kind: "defragment-member",
  risk: "pause",
  actsOn: "cluster",
  needsNoHost: true,
  guardedBy: ["cluster", "proposals"],
  timeoutMs: 60_000,
  title: () => "defragment the database",
  guard(step, now) {
    const member = now.members[step.member];
    if (member?.serving !== "yes") return { code: "E_NOT_SERVING", message: `${step.member} does not serve` };
    return lags(step.member, member) ?? (step.downtime ? undefined : mustServe(step.member, now));
  },
  effect(step, now) {
    const done = now.defragmented ?? [];
    const defragmented = done.includes(step.member) ? done : [...done, step.member].sort();
    return { ...withMember(now, step.member, { fragmented: "no" }), defragmented };
  },
  run({ member }, { spec, world, urlOf }) {
    const asked = world.cluster.member(urlOf(member));
    const id = spec.members.find(({ name }) => name === member)?.memberId;
    const request = id === undefined ? asked.defragment(deadline) : asked.defragmentOnly?.(id, deadline);
    invariant(request !== undefined, "a member that is known by its ID is defragmented by it");
    return request.catch(failsAs("E_DEFRAGMENT", `${member} was not defragmented`, member));
  },
};

/** Some versions corrupt their data when they defragment while receiving a snapshot, as a member that lags does. */
function lags(name: string, { caughtUp, version }: MemberFacts): Refusal | undefined {
  if (caughtUp === "yes") return undefined;
  const fault = hazardsOf({ trigger: "defragment", running: [version] }).find(
    ({ id }) => id === "defragment-while-catching-up",
  );
  if (fault === undefined) return { code: "E_NOT_CAUGHT_UP", message: `${name} lags behind the others` };
  const message = `${name} lags behind the others, and runs ${version}: ${fault.text} (${fault.source})`;
  return { code: "E_DEFRAGMENT_UNSAFE", message };
}

/** The other members serve the clients meanwhile, so all of them must be healthy. */
function mustServe(name: string, now: Facts): Refusal | undefined {
  const unhealthy = Object.entries(now.members).find(
    ([other, member]) => other !== name && isVoter(member) && !isHealthy(member),
  );
  if (unhealthy !== undefined)
    return {
      code: "E_NO_SPARE",
      message: `${unhealthy[0]} does not serve, lags behind or is not connected, so ${name} must not pause`,
    };
  if (quorum(now).spare >= 1) return undefined;
  return { code: "E_NO_SPARE", message: `no voter can be spared while ${name} pauses` };
}
