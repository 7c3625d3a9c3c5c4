/** No member is started on another member's data, and no data that has replaced a member's is accepted unasked. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { twinsOf } from "../../observe/data-owner.ts";
import { replacedData, replacedDataStep } from "../../observe/founded-anew.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";
import { isGivenUp } from "../rules/remove-members.ts";

const putRight = byHand`run ${quorate("recover")}, which keeps all keys; or put each directory back on its host`;

export function misplacedData(
  { spec, observation, facts, moveAside, request }: HazardContext,
  member: MemberSpec,
): Problem[] {
  const { name, paths } = member;
  const { dataOf, process } = facts.members[name] ?? {};
  if (moveAside.includes(name)) return [];
  const why = isGivenUp(request, name) ? undefined : replacedData(spec, observation, name);
  if (why !== undefined)
    return [
      refuse("E_DATA_LOST", name, `${name} does not serve the data that it had: ${why}`, replacedDataStep(spec, name)),
    ];
  if (dataOf !== undefined)
    return [
      refuse("E_DATA_FOREIGN", name, `${paths.data} on ${name} holds the data of ${dataOf}`, adviceFor(spec, putRight)),
    ];
  const [twin] = twinsOf(spec, observation, name).filter((other) => facts.members[other]?.dataOf === undefined);
  if (twin === undefined || process === "up") return [];
  return [
    refuse(
      "E_DATA_FOREIGN",
      name,
      `the data of ${name} has the same member ID as that of ${twin}`,
      adviceFor(spec, putRight),
    ),
  ];
}

export const misplacedHazards: HazardCheck = (context) =>
  context.spec.members.flatMap((member) => misplacedData(context, member));
