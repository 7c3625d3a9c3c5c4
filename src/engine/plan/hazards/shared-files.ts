/** Files of others at `paths.links` and `paths.ca-copy`. quorate never replaces them. */
import type { Reachable } from "../../../adapters/host/host.ts";
import { linksIn } from "../../../cluster-file/shared-paths.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { factsAbout } from "../../observe/facts.ts";
import { reachableHost } from "../../observe/observation.ts";
import { obstacleTo } from "../../observe/shared-files.ts";
import { includesAll, joinCas } from "../../observe/trusted-cas.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import type { Problem } from "../plan.ts";

export const sharedFileHazards: HazardCheck = (context) =>
  context.spec.members.flatMap((member) => {
    const host = reachableHost(context.observation, member.name);
    return host === undefined ? [] : [...linkProblems(context, member, host), ...caProblems(context, member, host)];
  });

/** etcd reads none of these paths, so they must not hold up the repair of a cluster. */
const isRepair = ({ goal, facts }: HazardContext): boolean =>
  goal !== "running" ||
  (facts.formed !== "no" &&
    Object.values(facts.members).some(({ listed, serving }) => listed !== "absent" && serving !== "yes"));

function linkProblems(context: HazardContext, member: MemberSpec, host: Reachable): Problem[] {
  const { taken = [], adopted } = factsAbout(context.facts, member);
  const blocked = linksIn(member.paths).filter(({ path }) => taken.includes(path));
  if (blocked.length === 0) return [];
  const obstacles = [...new Set(blocked.map(({ path }) => obstacleTo(path, host) ?? path))];
  const [are, them] = obstacles.length === 1 ? ["is", "it"] : ["are", "them"];
  const fields = blocked.map(({ name }) => `\`${name}\``).join(", ");
  return [
    {
      code: "E_HOST_IN_THE_WAY",
      member: member.name,
      message: `${obstacles.join(", ")} on the host of ${member.name} ${are} in the way of \`paths.links\`, and quorate did not write ${them}`,
      severity: isRepair(context) ? "warn" : "refuse",
      found: obstacles.join(", "),
      next:
        adopted === undefined
          ? `move ${them} away if nothing needs ${them}, or remove ${fields} from \`paths.links\``
          : `remove ${fields} from \`paths.links\`: the unit that ${member.name} was adopted with may use ${them}`,
    },
  ];
}

/** Programs that trust only this file would refuse the members' certificates. */
function caProblems(context: HazardContext, member: MemberSpec, host: Reachable): Problem[] {
  const { caCopy } = member.paths;
  const obstacle = caCopy === undefined ? undefined : obstacleTo(caCopy, host);
  const { desired = [], trusted = [] } = context.observation.trustAnchors ?? {};
  const found = context.observation.caCopies?.[member.name] ?? [];
  if (obstacle === undefined || includesAll(found, desired)) return [];
  const { trust, trustedCas = joinCas(trusted) } = factsAbout(context.facts, member);
  const rotates = context.goal === "running" && [joinCas(trusted), trustedCas].some((cas) => cas !== joinCas(desired));
  const isNew = trust === "none" && !isRepair(context);
  const problem = { code: "E_CA_COPY", member: member.name, severity: rotates || isNew ? "refuse" : "warn" } as const;
  const where = `${obstacle} on the host of ${member.name}`;
  if (found.length === 0) {
    const message = `${where} is in the way of \`paths.ca-copy\`, and has no readable certificate`;
    return [{ ...problem, message, next: "move it away if nothing needs it, or remove `paths.ca-copy`" }];
  }
  return [
    {
      ...problem,
      message: `${where} lacks the CA of \`tls.ca\`, and quorate never changes that file`,
      expected: `the CA ${desired.join(" and ")}`,
      found: `the CA ${found.join(" and ")}`,
      next: "if `tls.ca` names the right CA, append its certificate to that file, or remove `paths.ca-copy`",
    },
  ];
}
