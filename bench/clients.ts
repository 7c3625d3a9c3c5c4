/** Runs clients of a local cluster, in a separate process, while the cluster is changed. */
import { spawn, type ChildProcess } from "node:child_process";
import type { ProcessOptions } from "../test/workload/process.ts";
import type { Verdict } from "../src/jobs/drill/verdict.ts";
import { verdictLine } from "../test/workload/verdict-line.ts";
import { clientOptions, startClients } from "../test/workload/child.ts";
import type { LocalCluster } from "./local-cluster.ts";
import { timed } from "./measure.ts";

/** Milliseconds between the start of the clients and the change. */
const warmUpMs = 1_000;

export interface UnderLoad extends Partial<ProcessOptions> {
  /** Command prefix for the clients' process. */
  readonly launcher?: readonly string[];
}

/**
 * Runs clients during `act`, and then for an equally long time without a change.
 * @throws Error when an acknowledged write was lost, a read returned older data than an earlier one, or the clients
 *   sent too few requests
 */
export async function underLoad(
  cluster: LocalCluster,
  act: () => Promise<unknown>,
  { launcher = [], ...options }: UnderLoad = {},
): Promise<Verdict> {
  const exported = (await cluster.quorate("export", "etcdctl")).stdout;
  const start = (argv: readonly string[]): ChildProcess => {
    const [command = "", ...args] = [...launcher, ...argv];
    return spawn(command, args, { stdio: "pipe" });
  };
  const clients = await startClients(start, { ...clientOptions(exported), pace: 10, ...options });
  try {
    await clients.during("settling", () => new Promise((resolve) => setTimeout(resolve, warmUpMs)));
    const length = await timed(() => clients.during("change", act));
    await clients.control(length);
    const verdict = await clients.stop({ failed: Number.MAX_SAFE_INTEGER });
    console.error(`  ${verdictLine(verdict)}`);
    if (verdict.outcome !== "held") throw new Error(JSON.stringify(verdict.findings));
    return verdict;
  } finally {
    await clients.kill();
  }
}

/** The raft term, which increases with every election and transfer of leadership. @throws Error when members differ */
export async function termOf(cluster: LocalCluster): Promise<number> {
  const status = (await cluster.etcdctl("endpoint", "status", "-w", "json")).stdout;
  const terms = (JSON.parse(status) as { Status: { raftTerm: number } }[]).map(({ Status }) => Status.raftTerm);
  if (new Set(terms).size !== 1) throw new Error(`the members are in terms ${terms.join(", ")}`);
  return terms[0] ?? 0;
}
