/** Adapts the steps of the usual rules, and keeps out those that would install something or remove the owner's files. */
import { invariant } from "../../../base/errors/errors.ts";
import { platformOfCluster } from "../../../platforms/of-cluster.ts";
import type { Facts } from "../../observe/facts.ts";
import { kindOf, type Step } from "../../steps/kinds.ts";
import type { Rule } from "../request.ts";
import { stopControlPlanes } from "../kubeadm/control-plane.ts";

/** The steps that may change a host as they are. Those that only send requests to etcd are all allowed. */
const harmless: ReadonlySet<Step["kind"]> = new Set([
  "copy-data",
  "disable-member",
  "freeze-member",
  "give-back",
  "isolate-member",
  "mark-member",
  "move-aside",
  "note-recovery",
  "note-restore",
  "own-data",
  "prepare-host",
  "register-node",
  "remove-others",
  "return-data",
  "send-data",
  "start-control-plane",
  "stop-control-plane",
  "stop-member",
]);

export const leavingDefinitions =
  (rule: Rule): Rule =>
  (request, now) => {
    const stage = rule(request, now);
    // An API server without its member lets kubelet's requests hang, and kubelet then moves no pod for a minute.
    const moved = request.spec.members.filter(({ name }) => stage?.steps.some((step) => movesPod(step, name)));
    const before = stopControlPlanes(moved, now);
    if (before.steps.length > 0) return before;
    const isStaticPod = platformOfCluster(request.spec).plans === "static-pods";
    return stage && { ...stage, steps: stage.steps.map((step) => adapted(step, now, isStaticPod)) };
  };

const movesPod = ({ kind, member }: Step, name: string): boolean =>
  member === name && (kind === "start-member" || kind === "stop-member" || kind === "disable-member");

/** The owner chooses the version, which may differ between the members while it upgrades them. */
function adapted(step: Step, now: Facts, isStaticPod: boolean): Step {
  const awaited = now.members[step.member]?.apiServer === "yes" && { awaitsApiServer: true as const };
  if (step.kind === "start-member") return { ...step, version: "" };
  if (step.kind === "restart-member" && step.file === undefined)
    return now.members[step.member]?.controlPlane === undefined
      ? step
      : { ...step, ...awaited, withControlPlane: true };
  if (step.kind === "kill-member") return { ...step, ...awaited, ...(isStaticPod && { isPod: true }) };
  if (step.kind === "schedule-return")
    return now.members[step.member]?.controlPlane === undefined
      ? step
      : { ...step, ...awaited, withControlPlane: true };
  if (step.kind === "exchange-data") return { ...step, keepsUnit: true };
  invariant(
    harmless.has(step.kind) || kindOf(step).actsOn !== "host",
    `${step.kind} is planned for a member that its owner runs`,
  );
  return step;
}
