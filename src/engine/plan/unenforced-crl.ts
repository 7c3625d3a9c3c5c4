/** A plan that leaves a member without the present CRL has not shut the revoked clients out of that member. */
import { byHand, joined, namesText, quorate, withBlank } from "../../base/errors/advice.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { settingOf } from "../observe/member-start.ts";
import { reachableHost, type Observation } from "../observe/observation.ts";
import { startsProcess } from "../steps/kinds.ts";
import type { Plan, Problem } from "./plan.ts";

export function unenforcedCrl(spec: Spec, observation: Observation, { stages, after }: Plan): Problem[] {
  const steps = stages.flatMap((stage) => stage.steps);
  const hasRevoked = (observation.certificates?.revoked.length ?? 0) > 0;
  if (!hasRevoked || !steps.some(({ kind }) => kind === "put-list")) return [];
  function enforces(member: MemberSpec): boolean {
    const { list } = after.members[member.name] ?? {};
    const isStarted = steps.some((step) => step.member === member.name && startsProcess(step));
    const readsList =
      isStarted || settingOf(member, reachableHost(observation, member.name), "peer-crl-file") !== undefined;
    return readsList && (list === "current" || list === "former");
  }
  const open = spec.members.filter((member) => after.members[member.name]?.serving === "yes" && !enforces(member));
  if (open.length === 0) return [];
  const message = `after this run, ${namesText(open.map(({ name }) => name))} may still accept revoked certificates`;
  const advice = adviceFor(
    spec,
    byHand`correct what else is reported, and run ${quorate("up")}`,
    joined("; ", byHand`until then, ${withBlank(quorate("stop", "MEMBER"))} takes one member out of service`),
  );
  return [{ code: "E_CRL_NOT_IN_FORCE", member: undefined, message, severity: "warn", ...advice }];
}
