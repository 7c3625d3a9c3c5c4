/** The same words for what overrides a member's unit, in a plan, in `status`, and at the end of a run. Pure. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { hidden, type Difference, type Override, type Overrides } from "./overrides.ts";
import { fromQuorate, startsEtcd } from "./unit-settings.ts";

export interface OverrideReport {
  readonly paths: readonly string[];
  readonly message: string;
  readonly remedy: Remedy;
}

/** A command that was written anew may differ in dozens of flags. */
const mostListed = 6;

/** @returns undefined when the drop-ins set only what is the host's own business, or what the file says too */
export function overrideReport(member: string, overrides: Overrides): OverrideReport | undefined {
  const named = overrides.next.filter(({ kind }) => kind !== "quiet");
  if (named.length === 0) return undefined;
  const paths = pathsOf(named);
  const sentences = paths.map((path) => {
    const own = named.filter((override) => override.path === path);
    return `${path} on the host of ${member} overrides the cluster file: ${differencesText(own)}`;
  });
  return {
    paths,
    message: [...sentences, ...processSentence(overrides)].join(". "),
    remedy: byHand`${removalText(member, named)}; then run ${quorate("up")}. Settings of etcd that you want to keep belong in the cluster file`,
  };
}

export const pathsOf = (overrides: readonly Override[]): string[] => [...new Set(overrides.map(({ path }) => path))];

/** What the operator does on the host. A command is replaced as a whole, so all of it has to go. */
export function removalText(member: string, overrides: readonly Override[]): string {
  const isCommand = overrides.every(({ isByCommand }) => isByCommand);
  const lines = isCommand ? "all ExecStart= lines" : "the lines that cause this";
  const removal = `on the host of ${member}, remove ${lines} from ${pathsOf(overrides).join(" and ")}`;
  const movesData = overrides.some(({ name }) => name === "--data-dir" || name === "--wal-dir");
  return movesData
    ? `check that \`paths\` in the cluster file names the newest data of ${member}; ${removal}`
    : removal;
}

export function differencesText(differences: readonly Difference[]): string {
  const vitalFirst = differences.toSorted((a, b) => Number(b.kind === "vital") - Number(a.kind === "vital"));
  const rest = differences.length - mostListed;
  return [...vitalFirst.slice(0, mostListed).map(differenceText), ...(rest > 0 ? [`and ${rest} more`] : [])].join("; ");
}

function settingLabel(name: string): string {
  if (name === "program") return "the program";
  return name.startsWith("$") ? `the variable ${name.slice(1)}` : name;
}

function differenceText({ name, wanted, found }: Difference): string {
  const label = settingLabel(name);
  if (name === "EnvironmentFile=") return `quorate cannot read the variables in ${found}`;
  if (name === "program" && found !== undefined && !startsEtcd({ program: found }))
    return `the program is ${found}, and quorate cannot tell which settings it gives etcd`;
  if (found === undefined)
    return wanted === hidden || wanted === fromQuorate
      ? `${label} is missing`
      : `${label} is missing, and should be ${wanted}`;
  if (wanted === undefined)
    return found === hidden ? `${label} is added` : `${label} is added, with the value ${found}`;
  return found === hidden ? `${label} has another value` : `${label} is ${found} instead of ${wanted}`;
}

/** Said only where the process differs from what its next start gets. */
function processSentence({ running, changesAtRestart }: Overrides): string[] {
  if (!changesAtRestart) return [];
  if (running.length > 0) return [`The running etcd differs from the file in another way: ${differencesText(running)}`];
  return ["The running etcd still has the arguments of the cluster file; the drop-in applies from its next start"];
}
