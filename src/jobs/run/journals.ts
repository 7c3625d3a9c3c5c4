/** The journals of runs, from the operator's records or from the hosts. */
import type { HostObservation } from "../../adapters/host/host.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import type { RunEvent } from "../../engine/apply/events.ts";
import { parseJournal } from "../../engine/apply/journal.ts";
import { textOn } from "../../engine/observe/observation.ts";
import { journalPath, runsIndex } from "../../engine/observe/question.ts";
import { goals } from "../../engine/plan/goals/goals.ts";
import type { World } from "../../world/world.ts";
import { demandOneHost, observeHosts } from "./survey/observe-hosts.ts";

/** Name of a run → text of its journal: one event per line, as JSON. */
export type Journals = ReadonlyMap<string, string>;

/** The runs that are recorded on this machine. */
export async function journalsOfOperator({ ledger }: World): Promise<Journals> {
  const names = await ledger.runs();
  return new Map(await Promise.all(names.map(async (name) => [name, await ledger.read(name)] as const)));
}

/**
 * The journals on the hosts, of the runs of every operator. A host has the journals of runs that it took part in; of
 * several journals of one run, the longest is the most complete.
 * @throws QuorateError E_SSH_* and others when no host can be reached
 */
export async function journalsOfHosts(spec: Spec, world: World): Promise<Journals> {
  const index = await observeHosts(spec, world, (member) => ({ ...little, texts: [runsIndex(member)] }));
  demandOneHost(index);
  return readJournals(spec, world, (member) => runsOn(member, index[member.name]));
}

/** Read the journals of these runs in one round trip. A run without a journal on any host is left out. */
export async function readJournals(
  spec: Spec,
  world: Pick<World, "host">,
  runsOf: (member: MemberSpec) => readonly string[],
): Promise<Journals> {
  const members = spec.members.filter((member) => runsOf(member).length > 0);
  const hosts = await observeHosts({ ...spec, members }, world, (member) => ({
    ...little,
    texts: runsOf(member).map((run) => journalPath(member, run)),
  }));
  const found = new Map<string, string>();
  for (const member of members)
    for (const run of runsOf(member)) {
      const text = textOn(hosts[member.name], journalPath(member, run)) ?? "";
      if (text.length > (found.get(run)?.length ?? 0)) found.set(run, text);
    }
  return new Map([...found].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Journals are large, so nothing else is read with them. */
const little = { stats: [], digests: [] };

/** The first event of a run that applied a cluster file; undefined for every other run. */
export function applied(journal: string, run?: string): Extract<RunEvent, { type: "run-started" }> | undefined {
  const [begun] = parseJournal(journal, run);
  if (begun?.type !== "run-started") return undefined;
  return Object.values(goals).some(({ goal, fulfilsFile }) => fulfilsFile === true && goal === begun.plan.goal)
    ? begun
    : undefined;
}

/** The runs that a host has recorded, oldest first. @param host its observation must include `runsIndex` */
export const runsOn = (member: MemberSpec, host: HostObservation | undefined): string[] =>
  [...new Set((textOn(host, runsIndex(member)) ?? "").split("\n"))].filter((run) => /^[\w-]+$/.test(run)).sort();
