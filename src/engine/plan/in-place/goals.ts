/**
 * The goals for members whose owner keeps their settings, and restarts them. Each lists its rules and hazards anew, so
 * that no rule which installs something applies by accident. A goal that changes hosts and is not listed here is refused.
 * The rules and hazards of `../kubeadm` act only on the facts of a node.
 */
import { byHand, quorate } from "../../../base/errors/advice.js";
import type { MemberSpec } from "../../../cluster-file/spec.js";
import { adviceFor, keptText } from "../../../platforms/of-cluster.js";
import { factsAbout } from "../../observe/facts.js";
import { hasSpare, onlyFault } from "../goals/drilled.js";
import type { GoalKind } from "../goals/goal.js";
import type { Goal } from "../goals/goals.js";
import type { HazardCheck, HazardContext } from "../hazards.js";
import { deniedHazards } from "../hazards/auth.js";
import { membershipHazards, unexpectedMemberHazards } from "../hazards/membership.js";
import { misplacedHazards } from "../hazards/misplaced.js";
import { placelessHazards, reachEveryone, reachEveryPlace } from "../hazards/reach.js";
import { hazardsOfDiagnosis } from "../hazards/recovery.js";
import { continuationHazards, everyHostHazards, missingWritesHazards } from "../hazards/restore.js";
import { oldClusterHazards } from "../hazards/restore-old.js";
import { unfinishedHazards } from "../hazards/unfinished.js";
import { accessHazards, rebuildHazards } from "../hazards/upkeep.js";
import { refuse } from "../plan.js";
import type { Rule, RuleFor } from "../request.js";
import { join } from "../rules/add-members.js";
import { disarmCorrupt } from "../rules/disarm.js";
import { victimOf } from "../rules/drill.js";
import { ofRebuilt, removeCorruptMember, setAside } from "../rules/rebuild.js";
import { removeFormerMembers, removeLostMembers } from "../rules/remove-members.js";
import { startRest } from "../rules/start.js";
import { awaitApiServers } from "../kubeadm/control-plane.js";
import {
  apiServerHazards,
  formedHazards,
  kubeletHazards,
  manifestHazards,
  nodeDataHazards,
  nodeReachHazards,
  replacedDataHazards,
  staleHazards,
} from "../kubeadm/hazards.js";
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
} from "./members.js";
import { isNewNode, newNodeHazards, registerNodes } from "../kubeadm/new-nodes.js";
import { stopJoiningScript } from "./start-scripts.js";
import { leavingDefinitions } from "./steps.js";
import { recoveryRules } from "./recover.js";
import { restoreRules, undoRules } from "./restore.js";
import { resetNodes, unmetGoals } from "./unmet-goals.js";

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
