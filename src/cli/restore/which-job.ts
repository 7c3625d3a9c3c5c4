/** Which of its four jobs `quorate restore` is asked for, and which flags that job refuses. Pure. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { JobFlags, RestoreFlags } from "./flags.ts";

export type JobKind = "cluster" | "undo" | "directories" | "namespace";

type Flag = keyof JobFlags | "vault";

interface Rule {
  /** Each of these asks for the job, so that a forgotten flag never has the whole cluster replaced. */
  readonly chosenBy: readonly Flag[];
  readonly takes: readonly Flag[];
}

const ofChange: readonly Flag[] = ["yes", "name", "dryRun", "stealLock"];
const ofSource: readonly Flag[] = ["vault", "snapshot", "skipHashCheck", "revision", "time"];

/** These flags are passed on to the restore of a whole cluster. */
export const ofCluster = [
  "acceptNoAuth",
  "authFromBackup",
  "acceptRevert",
  "dropV2",
  "exact",
  "bumpRevision",
  "fence",
  "skipHostChecks",
  "moveAside",
  "gone",
  "anew",
  "continue",
] as const;

const rules: Readonly<Record<JobKind, Rule>> = {
  namespace: {
    chosenBy: ["namespace", "etcdPrefix", "keepUids", "catchUp", "acceptKey", "beforeDeletion", "deletion"],
    takes: [...ofChange, ...ofSource],
  },
  directories: {
    chosenBy: ["toDir", "initialCluster", "initialClusterToken"],
    takes: [...ofSource, "name", "acceptNoAuth", "bumpRevision", "dropV2", "exact"],
  },
  undo: {
    chosenBy: ["undo"],
    takes: ofChange,
  },
  cluster: { chosenBy: [], takes: [...ofChange, ...ofSource, ...ofCluster, "rehearse"] },
};

/** Where the flags ask for several, the first is meant. */
const precedence: readonly JobKind[] = ["namespace", "directories", "undo"];

const everyFlag: readonly Flag[] = Object.values(rules).flatMap(({ chosenBy, takes }) => [...chosenBy, ...takes]);

/** @throws QuorateError E_USAGE for a flag that does not belong to the job */
export function whichJob(flags: RestoreFlags): JobKind {
  const isGiven = (flag: Flag): boolean => flags[flag] !== undefined;
  const kind = precedence.find((one) => rules[one].chosenBy.some(isGiven)) ?? "cluster";
  const { chosenBy, takes } = rules[kind];
  const chooser = chosenBy.find(isGiven);
  const foreign = everyFlag.find((flag) => isGiven(flag) && ![...chosenBy, ...takes].includes(flag));
  if (chooser === undefined || foreign === undefined) return kind;
  throw new QuorateError("E_USAGE", `${spelled(foreign, flags)} cannot be used with ${spelled(chooser, flags)}`);
}

function spelled(flag: Flag, { fence }: JobFlags): string {
  if (flag === "fence" && fence === false) return "--no-fence";
  return `--${flag.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}
