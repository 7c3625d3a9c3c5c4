/** What a run leaves behind in pods: one that gets no clients yet, or one with another image than its owner wrote. */
import type { ContainerState } from "../../adapters/host/host.ts";
import { byHand, command } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { startsMember } from "../../engine/plan/hazards/stop-effects.ts";
import type { Plan, Problem } from "../../engine/plan/plan.ts";
import { adviceFor, siteOfCluster } from "../../platforms/of-cluster.ts";
import { contextOf } from "../../platforms/statefulset/pods.ts";
import type { World } from "../../world/world.ts";
import type { ChangeResult } from "./result.ts";

/** One period of a probe with Kubernetes' defaults, which has passed before anybody has read a warning. */
const usualSeconds = 10;

/** One pod that is ready is enough for a Service. A pod that cannot be read may be that one. */
export async function unreadyPods(
  connection: Connection,
  stateOf: (member: string) => Promise<Pick<ContainerState, "readyInSeconds">>,
): Promise<Problem[]> {
  const pods = (connection.workload?.members ?? []).flatMap(({ name, place }) =>
    place.kind === "pod" ? [{ name, place }] : [],
  );
  const states = await Promise.all(pods.map(({ name }) => stateOf(name).catch(asFailure)));
  const waits = states.map((state) => (state instanceof QuorateError ? 0 : (state.readyInSeconds ?? Infinity)));
  const seconds = Math.min(...waits);
  const first = pods[waits.indexOf(seconds)]?.place;
  if (first === undefined || seconds <= usualSeconds || seconds === Infinity) return [];
  const kubectl = ["kubectl", ...contextOf(siteOfCluster(connection)), "-n", first.namespace];
  const wait = command(...kubectl, "wait", "--for=condition=Ready", `pod/${first.pod}`, `--timeout=${seconds + 60}s`);
  const message = `etcd serves, but clients that connect through a Service must wait up to ${seconds} s more, until the readiness probe of a pod has passed`;
  const advice = adviceFor(connection, byHand`nothing is wrong; ${wait} returns when they can connect`);
  return [{ code: "E_STOP_EFFECT", member: undefined, severity: "warn", message, ...advice }];
}

/**
 * The pods whose image a run has not left as their owner wrote it.
 * A pod that cannot be read must not fail a run that has ended. The plan's warning stands for it.
 */
export async function renamedImages(
  members: readonly string[],
  stateOf: (member: string) => Promise<Pick<ContainerState, "renamedImage">>,
): Promise<Problem[]> {
  async function problemsOf(member: string): Promise<Problem[]> {
    const state = await stateOf(member).catch(asFailure);
    if (state instanceof QuorateError || state.renamedImage === undefined) return [];
    const { written, digest } = state.renamedImage;
    const message = `the pod of ${member} has its image as ${digest} in place of ${written}, to skip kubelet's back-off`;
    const next = "nothing is needed: it is the same image. Its name returns when the pod is replaced, as by a rollout";
    return [{ code: "E_STOP_EFFECT", member, severity: "warn", message, next }];
  }
  return (await Promise.all(members.map(problemsOf))).flat();
}

export async function sideEffectsOf(
  { stages }: Plan,
  { spec, world: { containers } }: { readonly spec: Connection; readonly world: World },
  outcome: ChangeResult["outcome"],
): Promise<Problem[]> {
  if (containers === undefined) return [];
  const started = stages.flatMap(({ steps }) => steps.filter(startsMember).map(({ member }) => member));
  const stateOf = (member: string): Promise<ContainerState> => containers.of(member).state();
  const serves = started.length > 0 && (outcome === "done" || outcome === "degraded");
  const [unready, renamed] = await Promise.all([
    serves ? unreadyPods(spec, stateOf) : [],
    renamedImages([...new Set(started)], stateOf),
  ]);
  return [...unready, ...renamed];
}
