/** Changes a running cluster while ordinary clients send requests to all members in turn. */
import { expect } from "vitest";
import { verdictLine } from "../workload/verdict-line.ts";
import type { Verdict } from "../../src/jobs/drill/verdict.ts";
import type { ProcessOptions } from "../workload/process.ts";
import { startLabClients } from "../workload/lab-clients.ts";
import type { GuideAction } from "./guide.ts";
import type { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

/** Milliseconds of load without a change: before the change, and at most after it. */
const [before, mostAfter] = [1_000, 5_000];

/**
 * Runs clients before, during and after a change. No request may fail, no write may be lost, and no client may read an
 * older state than before. Afterwards `plan` must find nothing to do.
 * @param change passes the steps to measure to its `context`
 * @param options of the clients that differ from the defaults
 */
export async function underLoad(
  operator: Operator,
  title: string,
  change: (context: GuideAction) => Promise<void>,
  options: Partial<ProcessOptions> = {},
): Promise<Verdict> {
  const clients = await startLabClients(operator, options);
  try {
    await clients.control(before);
    let wall = 0;
    await change(async (act) => {
      const begin = performance.now();
      try {
        return await clients.during("change", act);
      } finally {
        wall += performance.now() - begin;
      }
    });
    await clients.control(Math.min(wall, mostAfter));
    const verdict = await clients.stop();
    console.log(`${title}: ${verdictLine(verdict)}, ${(wall / 1_000).toFixed(1)} s`);
    expect(verdict, JSON.stringify(verdict.findings)).toMatchObject({ outcome: "held", failed: 0, lost: 0 });
    await nothingToDo(operator);
    return verdict;
  } finally {
    await clients.kill();
  }
}

export async function nothingToDo(operator: Operator): Promise<void> {
  const plan = await operator.quorate(["plan"]);
  expect(plan.code, said(plan)).toBe(0);
}

interface Status {
  readonly Endpoint: string;
  readonly Status: {
    readonly header: { readonly member_id: number; readonly revision: number };
    readonly leader: number;
    readonly version: string;
    readonly dbSize: number;
  };
}

interface MemberStatus {
  readonly host: string;
  readonly leads: boolean;
  readonly version: string;
  readonly revision: number;
  /** Bytes of the database file. */
  readonly size: number;
}

/** The status of each member as etcdctl reports it, with the name of the member's host. */
export async function members(operator: Operator): Promise<MemberStatus[]> {
  const ended = await operator.etcdctl(["endpoint", "status", "-w", "json"]);
  if (ended.code !== 0) throw new Error(said(ended));
  return (JSON.parse(ended.stdout) as Status[]).map(({ Endpoint, Status: of }) => ({
    host: operator.lab.hosts.find(({ address }) => Endpoint.includes(`//${address}:`))?.name ?? Endpoint,
    leads: of.header.member_id === of.leader,
    version: of.version,
    revision: of.header.revision,
    size: of.dbSize,
  }));
}

/** Names from etcd's member list, sorted. Learners are marked with "(learner)". */
export async function voters(operator: Operator): Promise<string[]> {
  const ended = await operator.etcdctl(["member", "list"]);
  if (ended.code !== 0) throw new Error(said(ended));
  const lines = ended.stdout
    .trim()
    .split("\n")
    .map((line) => line.split(", "));
  return lines.map(([, , name = "", , , learner]) => (learner === "true" ? `${name} (learner)` : name)).sort();
}

/** Makes this host's member the leader. */
export async function leadBy(operator: Operator, host: string): Promise<void> {
  if ((await members(operator)).some((member) => member.leads && member.host === host)) return;
  const all = await operator.etcdctl(["member", "list"]);
  const line = all.stdout.split("\n").find((one) => one.includes(`, ${host}, `));
  const moved = await operator.etcdctl(["move-leader", line?.split(",")[0] ?? ""]);
  if (moved.code !== 0) throw new Error(said(moved));
}
