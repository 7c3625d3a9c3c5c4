/** What holds for every run on nodes of kubeadm, and for the nodes after a repair. */
import { expect } from "vitest";
import type { Step } from "../../../src/engine/steps/kinds.ts";
import { attempt, type Attempt } from "../../fake/attempt.ts";
import type { KubeadmWorld } from "../../fake/kubeadm/kubeadm-world.ts";
import { manifestFolder, pkiFolder, stoppedFolder } from "../../fake/kubeadm/manifests.ts";

export const codesOf = ({ plan, error, report }: Attempt): string[] =>
  [...(plan?.problems ?? []), error, report?.failure].flatMap((one) => one?.code ?? []);

export const stepsOf = ({ plan }: Attempt): Step[] => plan?.stages.flatMap(({ steps }) => steps) ?? [];

/** The steps of these kinds in their order; neighbours of one kind share a line, such as "stop-member a b". */
export function orderOf(run: Attempt, ...kinds: readonly Step["kind"][]): string[] {
  const steps = stepsOf(run).filter(({ kind }) => kinds.includes(kind));
  const lines: string[] = [];
  for (const [index, { kind, member }] of steps.entries())
    lines.push(`${steps[index - 1]?.kind === kind ? lines.pop() : kind} ${member}`);
  return lines;
}

/** It has succeeded, and neither installed nor removed anything. */
export function expectDone(run: Attempt | undefined, what = ""): void {
  const ending = { outcome: run?.report?.outcome, failure: run?.report?.failure, error: run?.error };
  expect(ending, `${what} ${JSON.stringify(run?.plan?.problems)}`).toEqual({ outcome: "done" });
  const kinds = run === undefined ? [] : stepsOf(run).map(({ kind }) => kind);
  expect(kinds.filter((kind) => /^(install-|retire-|remove-files)/.test(kind))).toEqual([]);
}

/** What kubeadm has written, without the two flags that quorate sets for a start without data. */
export const kubeadmFiles = ({ machines }: KubeadmWorld): unknown =>
  machines.map(({ files }) =>
    [manifestFolder, pkiFolder].flatMap((folder) =>
      files
        .names(folder)
        .map((name) => [name, files.text(`${folder}/${name}`)?.replace(/.*--initial-cluster.*\n/g, "")]),
    ),
  );

export const foundings = ({ machines }: KubeadmWorld): unknown => machines.map(({ kubelet }) => kubelet?.founded);

/** All members vote in one cluster, every API server is ready with that data, and `up` has nothing to say. */
export async function expectWhole(world: KubeadmWorld, what = ""): Promise<void> {
  world.etcd.settle();
  const first = world.machines[0]?.supervisor.process;
  const nodes = world.machines.map(({ name, files, lock }) => {
    const { process, apiServer, hasStaleCache } = world.kubelet(name);
    return {
      isWithFirst: process !== undefined && first !== undefined && world.etcd.of(process) === world.etcd.of(first),
      voters: process && world.etcd.listing(process).filter(({ isLearner }) => !isLearner).length,
      apiServer,
      hasStaleCache,
      stopped: files.names(stoppedFolder),
      lock,
    };
  });
  const whole = { isWithFirst: true, voters: nodes.length, apiServer: { ready: "yes" }, hasStaleCache: false };
  expect(nodes, what).toEqual(nodes.map(() => ({ ...whole, stopped: [], lock: undefined })));
  expect(world.etcd.amnesia, what).toEqual([]);
  const up = await attempt(world);
  expect([stepsOf(up), codesOf(up)], what).toEqual([[], []]);
}

/** The fewest ready API servers before any action on a node, from now on. */
export function watchApiServers(world: KubeadmWorld): () => number {
  let fewest = Infinity;
  for (const machine of world.machines)
    machine.beforeAction = () => {
      world.etcd.settle();
      const ready = world.machines.filter(({ kubelet }) => kubelet?.apiServer.ready === "yes");
      fewest = Math.min(fewest, ready.length);
    };
  return () => fewest;
}

/** After an upgrade, every member that is started without data founds a cluster. */
export async function upgradeAll(world: KubeadmWorld): Promise<void> {
  for (const { name } of world.machines) await world.upgrade(name);
}
