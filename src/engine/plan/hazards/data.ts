import type { DataFact, ServiceFact } from "../../../adapters/host/host.ts";
import { again, byHand, joined, quorate, repeating, withBlank, withFile } from "../../../base/errors/advice.ts";
import { generally } from "../../../base/errors/instructions.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { hasClusterFile } from "../../../cluster-file/connection.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { denied } from "../../diagnosis/etcd-failure.ts";
import { factsAbout, type Facts, type MemberFacts } from "../../observe/facts.ts";
import { readMarker } from "../../observe/member-marker.ts";
import { answeringQuorum, quorumOf } from "../../observe/quorum.ts";
import { reachableHost } from "../../observe/observation.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { type Problem, refuse } from "../plan.ts";
import { givesUpCopy, relocationOf } from "../rules/move-data.ts";
import { isGivenUp } from "../rules/remove-members.ts";
import { misplacedData } from "./misplaced.ts";
import { writeMarker } from "./ownership.ts";
import { elsewhere } from "./places.ts";
import { supervisorOf } from "../../../adapters/host/places/supervisors.ts";
import { adviceOf } from "../../../base/errors/advised.ts";

/** A member is never started on data that is not its own, and never without data that it had before. */
export const dataHazards: HazardCheck = (context) =>
  context.spec.members.flatMap((member): Problem[] => {
    const now = factsAbout(context.facts, member);
    const moved = elsewhere(context, member, now);
    if (moved.length > 0) return moved;
    // The other facts are about the directories to which the data moves, and these have their own check.
    if (now.move !== undefined && relocationOf(context.request, context.facts, member) !== undefined) return [];
    if (givesUpCopy(context.request, member, now)) return missingData(context, member, now);
    const misplaced = misplacedData(context, member);
    if (misplaced.length > 0) return misplaced;
    if (now.data === "foreign") return foreignData(context, member, now);
    if (now.data === "unknown" && now.process !== "up") return unreadableData(context, member);
    return now.data === "absent" ? missingData(context, member, now) : [];
  });

function unreadableData({ spec, observation }: HazardContext, member: MemberSpec): Problem[] {
  const data = reachableHost(observation, member.name)?.data;
  if (data?.kind !== "denied") return [];
  const { cause, ...advice } = denied(spec, member, data.path);
  return [
    {
      ...refuse("E_PERMISSION", member.name, `the data of ${member.name} cannot be read: ${cause}`),
      ...adviceOf(advice),
    },
  ];
}

function foreignData(context: HazardContext, member: MemberSpec, now: MemberFacts): Problem[] {
  const { facts, moveAside } = context;
  if (!moveAside.includes(member.name)) {
    const problem = describeForeign(context, member);
    return [isLeftAlone(facts) ? { ...problem, severity: "degraded" } : problem];
  }
  if (now.process === "up")
    return [
      refuse("E_FOREIGN_ETCD", member.name, `an etcd of another cluster runs on ${member.paths.data}; stop it first`),
    ];
  // Once the foreign data is moved aside, the member has no data, which can be a hazard of its own.
  return missingData(context, member, now);
}

function missingData(context: HazardContext, member: MemberSpec, now: MemberFacts): Problem[] {
  const { facts, request } = context;
  const { marker, listed, process } = now;
  const isLost = listed === "started" && isGivenUp(request, member.name);
  const { data, state } = member.paths;
  if (process === "up") return [];
  // With a quorum, a member without data can be removed and join again as a new one. This must not happen only because
  // a disk is not mounted.
  if (listed !== "unknown" && answeringQuorum(facts).spare >= 0)
    return listed === "started" && !isLost ? [isDiskMounted(context, member, now)] : [];
  if (isLost && isLeftAlone(facts)) return [];
  if (marker === "yes" || listed === "started") {
    const witness = listed === "started" ? "the cluster's member list" : `the member marker in ${state}`;
    const message = `the data of ${member.name} is missing in ${data}: according to ${witness}, it had data before`;
    return [leaveAlone(context, { ...refuse("E_DATA_LOST", member.name, message), ...whileOthersStart(facts) })];
  }
  if (facts.formed === "no" || listed !== "unknown") return [];
  const message = `${data} is empty although cluster ${facts.formed} was formed, and no member serves that could say whether ${member.name} had started`;
  return [leaveAlone(context, { ...refuse("E_DATA_LOST", member.name, message), ...whileOthersStart(facts) })];
}

/** Asks before a member whose data is missing is removed. */
export function isDiskMounted(
  { spec, observation }: HazardContext,
  member: MemberSpec,
  { mount }: MemberFacts,
): Problem {
  const { name, paths } = member;
  const before = readMarker(reachableHost(observation, name)?.marker)?.mount;
  const message = `the data of ${name} is missing in ${paths.data}; is its disk mounted?`;
  const givingUp = hasClusterFile(spec) ? quorate("up", "--replace-data", name) : quorate("rebuild", name);
  const remedy = repeating`mount the disk and run the same command again; if the data is gone for good, run ${givingUp}`;
  const moved = before !== undefined && mount !== undefined && before !== mount;
  return {
    ...refuse("E_DATA_LOST", member.name, message),
    ...(moved && { expected: `a disk mounted at ${before}`, found: `a directory on the disk mounted at ${mount}` }),
    ...adviceFor(spec, remedy),
  };
}

/** Members that run may serve soon, and then list which members have started. */
const whileOthersStart = ({ members }: Facts): Pick<Problem, "passing"> =>
  Object.values(members).some(({ process }) => process === "up") ? { passing: true } : {};

const isLeftAlone = (facts: Facts): boolean => facts.formed !== "no" && canServeWithout(facts);

/** If the others can serve without the member, they start first, and can then list whether it had started. */
function leaveAlone({ spec, facts }: HazardContext, problem: Problem): Problem {
  if (isLeftAlone(facts)) return { ...problem, severity: "degraded", ...generally(...mountFirst) };
  const isAllLost = Object.values(facts.members).every(({ data, move }) => data === "absent" && move === undefined);
  return isAllLost ? { ...problem, ...adviceFor(spec, ...beginAnew) } : problem;
}

const mountFirst = [
  byHand`if its disk is not mounted, mount it`,
  repeating`run the same command again when the other members serve`,
];

/** `destroy` counts as incomplete, so that a program which runs `commands` in order does not destroy what it has restored. */
const beginAnew: readonly Remedy[] = [
  byHand`mount the disk`,
  joined(" and ", again),
  joined("; ", byHand`if the data is gone for good, ${quorate("restore")} brings a backup back`),
  withFile(
    joined(
      ", or ",
      byHand`${withBlank(quorate("destroy"))} and then ${withBlank(quorate("up"))} make an empty cluster`,
    ),
  ),
];

/** Enough members have their data to make a quorum, which then lists the members that have started. */
function canServeWithout({ members }: Facts): boolean {
  const all = Object.values(members);
  const withData = all.filter(({ process, data, move }) => process === "up" || data === "ours" || move !== undefined);
  return withData.length >= quorumOf(all.length);
}

function describeForeign({ spec, observation, clusterId }: HazardContext, member: MemberSpec): Problem {
  const { name, paths } = member;
  const data = reachableHost(observation, name)?.data;
  const moving = hasClusterFile(spec) ? quorate("up", "--move-aside", name) : quorate("rebuild", name);
  if (data?.kind === "member" && data.clusterId === clusterId) {
    const message = `the cluster has removed ${name}, whose old data is in ${paths.data}`;
    return {
      ...refuse("E_DATA_FOREIGN", member.name, message),
      ...adviceFor(spec, byHand`${moving} renames it, and ${name} joins again as a new member`),
    };
  }
  const message = `${paths.data} holds ${describeData(data)}, not data that ${name} has in cluster ${clusterId}`;
  return {
    ...refuse("E_DATA_FOREIGN", member.name, message),
    ...adviceFor(
      spec,
      byHand`check what it is; then ${moving} renames it`,
      withFile(joined(", or ", byHand`set another \`paths.data\``)),
    ),
  };
}

function describeData(data: DataFact | undefined): string {
  if (data?.kind === "member") return `data of cluster ${data.clusterId} (member ${data.memberId})`;
  if (data?.kind !== "foreign") return "nothing";
  return data.found.includes("member")
    ? "etcd's data without a readable write-ahead log"
    : data.found.slice(0, 5).join(", ");
}

/** While a unit starts, it may have no process, one that has just ended, or systemd's own, which then becomes etcd. */
const showsNoProgram = ({ state, executable }: ServiceFact): boolean =>
  state === "starting" && (executable === undefined || /\/systemd(-executor)?( \(deleted\))?$/.test(executable));

/** A running unit of a member that quorate did not start. */
export const changeHazards: HazardCheck = (context) =>
  context.spec.members.flatMap((member): Problem[] => {
    const now = context.facts.members[member.name];
    if (context.adopts === true || now?.reachable !== "yes" || now.process !== "up" || now.config !== "") return [];
    const host = reachableHost(context.observation, member.name);
    if (host !== undefined && showsNoProgram(host.service)) return [];
    const message = `unit ${member.unit} runs, but quorate did not start it`;
    const remedies =
      now.data === "ours" && now.marker !== "yes"
        ? [byHand`if it is this cluster's member, ${writeMarker(context, member)}`, again]
        : [
            repeating`if you want to stop that etcd, run \`${supervisorOf(context.spec).advice.stop(member)}\` on its host, and the same command again`,
          ];
    return [refuse("E_FOREIGN_ETCD", member.name, message, generally(...remedies))];
  });
