/** What a manager of Swarm says about a service, and whether that service can be stopped for a repair. Pure. */
import { adviceWord, again, byHand, joined } from "../../../../../base/errors/advice.ts";
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { stoppingConstraint } from "../../../../../cluster-file/swarm-task.ts";

interface Placed {
  readonly Placement?: { readonly Constraints?: readonly string[] | null } | null;
}

export interface ServiceObject {
  readonly Spec: {
    readonly Name: string;
    readonly TaskTemplate: Placed;
    readonly Mode?: { readonly Replicated?: { readonly Replicas?: number } };
    readonly UpdateConfig?: { readonly Order?: string };
  };
}

export interface Task {
  readonly Spec: Placed;
  readonly Slot?: number;
  /** Absent while no node takes it. */
  readonly NodeID?: string;
  readonly DesiredState?: string;
  readonly Status: { readonly State: string };
}

type Labels = Readonly<Record<string, string>> | null;

export interface SwarmNode {
  readonly ID: string;
  readonly Spec: { readonly Role?: string; readonly Availability?: string; readonly Labels?: Labels };
  readonly Description?: { readonly Hostname?: string; readonly Engine?: { readonly Labels?: Labels } };
}

/** `Swarm` in `docker info`. */
export interface SwarmInfo {
  readonly NodeID: string;
  /** It is a manager. */
  readonly ControlAvailable: boolean;
  readonly Cluster?: { readonly Spec?: { readonly Orchestration?: { readonly TaskHistoryRetentionLimit?: number } } };
}

export const isHeld = ({ Placement }: Placed): boolean => Placement?.Constraints?.includes(stoppingConstraint) === true;

const finalStates: readonly string[] = ["complete", "shutdown", "failed", "rejected", "remove", "orphaned"];

/** Until the manager has seen every earlier task end, a node may still start one. Later tasks have the constraint. */
export const hasComeToRest = (tasks: readonly Task[]): boolean =>
  tasks.every(({ Spec, Status }) => isHeld(Spec) || finalStates.includes(Status.State));

/** @returns the node to which Swarm has moved the task of this slot; undefined when it has not */
export function movedTo(tasks: readonly Task[], slot: number, node: string | undefined): string | undefined {
  const isPresent = ({ Slot, DesiredState = "" }: Task): boolean =>
    Slot === slot && ["ready", "running"].includes(DesiredState);
  const nodes = tasks.filter(isPresent).map(({ NodeID }) => NodeID);
  return nodes.includes(node) ? undefined : nodes.find((one) => one !== undefined);
}

const refusal = (message: string, step: string): QuorateError =>
  new QuorateError("E_STOP_EFFECT", message, { remedies: [byHand`${step}`, joined("; then ", again)] });

export const workerRefusal = (service: string, { NodeID }: SwarmInfo): QuorateError =>
  refusal(
    `the task of ${service} is on a worker of Swarm, and only a manager can stop it`,
    `on a manager, run \`docker node promote ${adviceWord(NodeID)}\`, which \`docker node demote\` takes back after the repair`,
  );

/** @returns why a stop would not last, or the start after it might not find the data; undefined when nothing is known */
export function stopRefusal(
  { Spec }: ServiceObject,
  info: SwarmInfo,
  nodes: readonly SwarmNode[],
): QuorateError | undefined {
  const { Name: name, Mode, UpdateConfig, TaskTemplate } = Spec;
  const update = (flags: string): string => `run \`docker service update --detach ${flags} ${adviceWord(name)}\``;
  const own = adviceWord(info.NodeID);
  if (Mode?.Replicated?.Replicas !== 1)
    return refusal(
      `the service ${name} has ${Mode?.Replicated?.Replicas ?? "no fixed number of"} replicas, and a repair needs exactly one`,
      update("--replicas 1"),
    );
  if (UpdateConfig?.Order === "start-first")
    return refusal(
      `Swarm stops the task of ${name} only when another one runs on its data`,
      update("--update-order stop-first"),
    );
  // The task that waits counts too, and a repair that is interrupted finds its member by the container.
  const history = info.Cluster?.Spec?.Orchestration?.TaskHistoryRetentionLimit ?? 0;
  if (history >= 0 && history < leastHistory)
    return refusal(
      `Swarm would delete the container of ${name} when it is stopped`,
      "run `docker swarm update --task-history-limit 5`",
    );
  if (nodes.find(({ ID }) => ID === info.NodeID)?.Spec.Availability !== "active")
    return refusal(
      `Swarm starts no task on the node that has the data of ${name}`,
      `run \`docker node update --availability active ${own}\``,
    );
  const constraints = TaskTemplate.Placement?.Constraints?.filter((one) => one !== stoppingConstraint) ?? [];
  const fitting = nodes.filter((node) => constraints.every((one) => mayMeet(node, one))).map(({ ID }) => ID);
  if (!fitting.includes(info.NodeID))
    return refusal(
      `the constraints of ${name} exclude the node that has its data`,
      `change them, or the labels of the node ${own}, so that this node meets them`,
    );
  if (fitting.length === 1) return undefined;
  return refusal(
    `Swarm may start the next task of ${name} on another node, which does not have its data`,
    update(`--constraint-add node.id==${own}`),
  );
}

/** The container that has run, one that Swarm has created in advance, and the task that waits. */
const leastHistory = 3;

/** Swarm ignores case. A constraint that is not understood excludes no node. */
function mayMeet({ ID, Spec, Description }: SwarmNode, constraint: string): boolean {
  const [, key = "", operator, wanted = ""] = /^\s*([\w.-]+)\s*(==|!=)\s*(.*?)\s*$/.exec(constraint) ?? [];
  const [, owner, label = ""] = /^(node|engine)\.labels\.(.+)$/i.exec(key) ?? [];
  const labels = owner?.toLowerCase() === "node" ? Spec.Labels : Description?.Engine?.Labels;
  const fields = new Map([
    ["node.id", ID],
    ["node.hostname", Description?.Hostname],
    ["node.role", Spec.Role],
  ]);
  const value = owner === undefined ? fields.get(key.toLowerCase()) : (labels?.[label] ?? "");
  return value === undefined || (value.toLowerCase() === wanted.toLowerCase()) === (operator === "==");
}
