/** Whether another operator changed the cluster after this one did: the hosts keep the journals of all operators. */
import { readFile } from "node:fs/promises";
import { ownPerson } from "../../../adapters/pki/person.js";
import { byHand, namesText, quorate } from "../../../base/errors/advice.js";
import type { Observation } from "../../../engine/observe/observation.js";
import type { Problem } from "../../../engine/plan/plan.js";
import { hasClusterFile } from "../../../cluster-file/connection.js";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.js";
import { withoutPingUrl } from "../../../cluster-file/text/secret-ping.js";
import { differingSections } from "../../../cluster-file/text/sections.js";
import type { RunEvent } from "../../../engine/apply/events.js";
import type { Ledger } from "../../../adapters/records/ledger.js";
import { adviceFor } from "../../../platforms/of-cluster.js";
import type { World } from "../../../world/world.js";
import { applied, readJournals, runsOn } from "../journals.js";

type Records = Pick<World, "host"> & { readonly ledger: Pick<Ledger, "runs" | "read"> };

type Begun = Extract<RunEvent, { type: "run-started" }>;

export interface LaterRun extends Pick<Begun, "run" | "operator" | "machine" | "command" | "at"> {
  /** Whether that run applied the same cluster file as is here; unknown when either cannot be read. */
  readonly sameFile: "yes" | "no" | "unknown";
  /** The sections in which the files differ. */
  readonly sections?: readonly string[] | undefined;
}

/**
 * @returns the newest run that applied a cluster file, if another operator made it after this operator's last such
 *   run; runs such as `defrag` do not count, since they revert no change of another operator
 */
export async function laterRun(spec: Spec, world: Records, { hosts }: Observation): Promise<LaterRun | undefined> {
  // Without a file, a plan applies nothing that could undo that run.
  if (!hasClusterFile(spec)) return undefined;
  const own = await world.ledger.runs();
  const runsOf = (member: MemberSpec): string[] => runsOn(member, hosts[member.name]);
  const foreign = [...new Set(spec.members.flatMap(runsOf))].filter((run) => !own.includes(run)).sort();
  const since = foreign.length === 0 ? "" : await lastApplied(world.ledger, own);
  const later = foreign.filter((run) => run > since).reverse();
  // Journals may be large, and usually the newest one is enough, so the others are read only when needed.
  for (let from = 0, count = 1; from < later.length; from += count, count *= 8) {
    const asked = later.slice(from, from + count);
    const journals = await readJournals(spec, world, (member) => runsOf(member).filter((run) => asked.includes(run)));
    for (const run of asked) {
      const begun = applied(journals.get(run) ?? "", run);
      if (begun === undefined) continue;
      // A runner that starts empty has none of its earlier runs.
      if (begun.operator === ownPerson(spec)?.name) return undefined;
      const here = await readFile(spec.file, "utf8").then(withoutPingUrl, () => undefined);
      const sections = begun.file === undefined || here === undefined ? undefined : differingSections(begun.file, here);
      const sameFile = sections === undefined ? "unknown" : sections.length === 0 ? "yes" : "no";
      const { operator, machine, command, at } = begun;
      return { run, operator, machine, command, at, sameFile, sections };
    }
  }
  return undefined;
}

/** The newest of these runs that applied a cluster file; "" when none did. */
async function lastApplied(ledger: Records["ledger"], runs: readonly string[]): Promise<string> {
  for (const run of runs.toReversed()) if (applied(await ledger.read(run), run) !== undefined) return run;
  return "";
}

/** A warning that the plan may undo another operator's last change; none if both have the same cluster file. */
export function laterRunProblem(spec: Spec, later: LaterRun): Problem[] {
  const { run, operator, machine, command, at, sameFile, sections } = later;
  if (sameFile === "yes") return [];
  const where = sections === undefined ? "" : ` in ${namesText(sections)}`;
  const file = sameFile === "no" ? `that differs from yours${where}` : "that cannot be compared with yours";
  const message = `${operator} on ${machine} changed this cluster last, at ${at} (\`${command}\`), from a cluster file ${file}; this plan may undo it`;
  const advice = adviceFor(
    spec,
    sections === undefined
      ? byHand`compare with ${quorate("log", "--hosts", run)}, or get that cluster file first`
      : byHand`go on if you mean these differences, or else get that cluster file first`,
  );
  return [{ code: "E_LATER_CHANGE", member: undefined, severity: "warn", message, ...advice }];
}
