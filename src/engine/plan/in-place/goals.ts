/**
 * The goals for members whose owner keeps their settings, and restarts them. Each lists its rules and hazards anew, so
 * that no rule which installs something applies by accident. A goal that changes hosts and is not listed here is refused.
 * The rules and hazards of `../kubeadm` act only on the facts of a node.
 */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { adviceFor, keptText } from "../../../platforms/of-cluster.ts";
import { factsAbout } from "../../observe/facts.ts";
import { hasSpare, onlyFault } from "../goals/drilled.ts";
import type { GoalKind } from "../goals/goal.ts";
import type { Goal } from "../goals/goals.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { deniedHazards } from "../hazards/auth.ts";
import { membershipHazards, unexpectedMemberHazards } from "../hazards/membership.ts";
import { misplacedHazards } from "../hazards/misplaced.ts";
import { placelessHazards, reachEveryone, reachEveryPlace } from "../hazards/reach.ts";
import { hazardsOfDiagnosis } from "../hazards/recovery.ts";
import { continuationHazards, everyHostHazards, missingWritesHazards } from "../hazards/restore.ts";
import { oldClusterHazards } from "../hazards/restore-old.ts";
import { unfinishedHazards } from "../hazards/unfinished.ts";
import { accessHazards, rebuildHazards } from "../hazards/upkeep.ts";
import { refuse } from "../plan.ts";
import type { Rule, RuleFor } from "../request.ts";
import { join } from "../rules/add-members.ts";
import { disarmCorrupt } from "../rules/disarm.ts";
import { victimOf } from "../rules/drill.ts";
import { ofRebuilt, removeCorruptMember, setAside } from "../rules/rebuild.ts";
import { removeFormerMembers, removeLostMembers } from "../rules/remove-members.ts";
import { startRest } from "../rules/start.ts";
import { awaitApiServers } from "../kubeadm/control-plane.ts";
import {
  apiServerHazards,
  formedHazards,
  kubeletHazards,
  manifestHazards,
  nodeDataHazards,
  nodeReachHazards,
  replacedDataHazards,
  staleHazards,
} from "../kubeadm/hazards.ts";
import {
  correctPeerUrl,
  createDataFolders,
  giveNodesBack,
  hasDefinition,
  markServing,
  removeStale,
  setGivenUpAside,
  stopOnForeignData,
  withDefinitions,
} from "./members.ts";
import { isNewNode, newNodeHazards, registerNodes } from "../kubeadm/new-nodes.ts";
import { stopJoiningScript } from "./start-scripts.ts";
import { leavingDefinitions } from "./steps.ts";
import { recoveryRules } from "./recover.ts";
import { restoreRules, undoRules } from "./restore.ts";
import { resetNodes, unmetGoals } from "./unmet-goals.ts";

type Variant = Partial<Pick<GoalKind, "rules" | "hazards" | "preconditions" | "unmetGoals">>;

/** Members that are removed on request stay out. */
const ofStaying =
  (rule: RuleFor): Rule =>
  (request, now) =>
    withDefinitions(rule)(
      request,
      now,
      request.spec.members.filter(({ name }) => !request.remove.includes(name)),
    );

const isDown = ({ facts, request }: HazardContext, member: MemberSpec): boolean =>
  hasDefinition(facts, member) && factsAbout(facts, member).process !== "up" && !request.remove.includes(member.name);

const isInRecovery = ({ facts, request: { diagnosis } }: HazardContext, member: MemberSpec): boolean =>
  diagnosis?.record === undefined
    ? diagnosis?.case === "stopped" && diagnosis.members.includes(member.name)
    : hasDefinition(facts, member) || diagnosis.record.survivor === member.name;

const isRestarted = ({ request }: HazardContext, { name }: MemberSpec): boolean =>
  request.only?.includes(name) !== false;

const runsHazards: HazardCheck = (context) =>
  context.spec.members
    .filter((member) => isRestarted(context, member) && factsAbout(context.facts, member).process !== "up")
    .map(({ name }) =>
      refuse(
        "E_NOT_SERVING",
        name,
        `${name} is not known to run`,
        adviceFor(context.spec, byHand`run ${quorate("recover")}`),
      ),
    );

/** A static pod is stopped by moving its manifest away, and so would not return with a reboot. */
const stopsWithNode: HazardCheck = ({ spec }) => [
  refuse(
    "E_KUBEADM",
    undefined,
    "quorate does not stop a single member of kubeadm, which stops and starts with its node",
    adviceFor(
      spec,
      byHand`check with ${quorate("status")} that all members serve, pause healing with ${quorate("serve", "--pause")}, and then drain and reboot the node`,
    ),
  ),
];

const variants: Readonly<Partial<Record<Goal, Variant>>> = {
  running: {
    rules: [
      setGivenUpAside,
      ofStaying(createDataFolders),
      ofStaying(startRest),
      markServing,
      correctPeerUrl,
      removeStale,
      removeLostMembers,
      removeFormerMembers,
      ofStaying(join),
      awaitApiServers,
      registerNodes,
    ],
    hazards: [
      formedHazards,
      nodeReachHazards,
      kubeletHazards(isDown),
      staleHazards,
      nodeDataHazards,
      membershipHazards,
      deniedHazards,
      apiServerHazards,
    ],
    unmetGoals,
  },
  stopped: { hazards: [reachEveryone, unexpectedMemberHazards] },
  "member-stopped": { rules: [], preconditions: [stopsWithNode] },
  absent: { rules: [giveNodesBack], preconditions: [unfinishedHazards], hazards: [reachEveryPlace] },
  restarted: { hazards: [accessHazards, misplacedHazards, runsHazards, kubeletHazards(isRestarted), apiServerHazards] },
  drilled: {
    hazards: [
      accessHazards,
      onlyFault,
      hasSpare,
      kubeletHazards(({ request, facts }, member) => victimOf(request, facts) === member),
    ],
  },
  rebuilt: {
    rules: [
      stopOnForeignData,
      stopJoiningScript,
      removeCorruptMember,
      disarmCorrupt,
      ...[setAside, createDataFolders, startRest, join, markServing, awaitApiServers].map(ofRebuilt),
    ],
    hazards: [
      accessHazards,
      kubeletHazards(({ request }, { name }) => request.upkeep?.rebuild === name),
      rebuildHazards,
      apiServerHazards,
    ],
  },
  restored: {
    rules: restoreRules,
    hazards: [
      placelessHazards,
      everyHostHazards,
      kubeletHazards(({ request }, member) => request.restoration?.isChecked !== true && !isNewNode(request, member)),
      newNodeHazards,
      continuationHazards,
      replacedDataHazards,
      oldClusterHazards,
      apiServerHazards,
      missingWritesHazards,
    ],
  },
  "restore-undone": { rules: undoRules },
  recovered: {
    rules: recoveryRules,
    unmetGoals: resetNodes,
    hazards: [(context) => hazardsOfDiagnosis(context, []), kubeletHazards(isInRecovery), apiServerHazards],
  },
};

const refusal: HazardCheck = ({ spec }) => [
  refuse(
    "E_KUBEADM",
    undefined,
    keptText(spec, "certificates"),
    adviceFor(spec, { kind: "by-platform", topic: "certificates" }),
  ),
];

export function inPlace(usual: GoalKind): GoalKind {
  if (usual.changesNoHost === true) return usual;
  const variant = variants[usual.goal as Goal] ?? { rules: [], preconditions: [refusal] };
  const { rules = usual.rules, preconditions = [manifestHazards] } = variant;
  return { ...usual, ...variant, rules: rules.map(leavingDefinitions), preconditions };
}
