/** Which of its five jobs `quorate restore` is asked for, and which flags that job refuses. Pure. */
import { QuorateError } from "../../base/errors/errors.js";
import type { JobFlags, RestoreFlags } from "./flags.js";

export type JobKind = "cluster" | "undo" | "directories" | "keys" | "namespace";

type Flag = keyof JobFlags | "vault";

interface Rule {
  /** Each of these asks for the job, so that a forgotten flag never has the whole cluster replaced. */
  readonly chosenBy: readonly Flag[];
  readonly takes: readonly Flag[];
  /** They have no effect on it, but released scripts may pass them. */
  readonly ignores: readonly Flag[];
}

const ofChange: readonly Flag[] = ["yes", "name", "dryRun", "stealLock"];
const ofSource: readonly Flag[] = ["vault", "from", "snapshot", "skipHashCheck", "revision", "time"];
const ofDeletion: readonly Flag[] = ["beforeDeletion", "deletion"];

/** These flags are passed on to the restore of a whole cluster. */
export const ofCluster = [
  "acceptNoAuth",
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
    chosenBy: ["namespace", "etcdPrefix", "keepUids", "catchUp", "acceptKey"],
    takes: [...ofChange, ...ofSource, ...ofDeletion],
    ignores: ["intoLiving", "missingOnly"],
  },
  directories: {
    chosenBy: ["toFolder", "initialCluster", "initialClusterToken"],
    takes: [...ofSource, "name", "acceptNoAuth", "bumpRevision", "dropV2", "exact"],
    ignores: ["yes"],
  },
  undo: {
    chosenBy: ["undo"],
    takes: ofChange,
    ignores: ["skipHashCheck", "dropV2", "fence", "skipHostChecks", "moveAside", "deleteExtra", "dropLeases"],
  },
  keys: {
    chosenBy: ["intoLiving", "prefix", "deleteExtra", "dropLeases", "missingOnly", "overwrite", ...ofDeletion],
    takes: [...ofChange, ...ofSource, "exact"],
    ignores: ["dropV2", "skipHostChecks"],
  },
  cluster: { chosenBy: [], takes: [...ofChange, ...ofSource, ...ofCluster, "rehearse"], ignores: [] },
};

/** Where the flags ask for several, the first is meant. */
const precedence: readonly JobKind[] = ["namespace", "directories", "undo", "keys"];

const everyFlag: readonly Flag[] = Object.values(rules).flatMap(({ chosenBy, takes }) => [...chosenBy, ...takes]);

/** @throws QuorateError E_USAGE for a flag that does not belong to the job */
export function whichJob(flags: RestoreFlags): JobKind {
  const isGiven = (flag: Flag): boolean => flags[flag] !== undefined;
  const kind = precedence.find((one) => rules[one].chosenBy.some(isGiven)) ?? "cluster";
  const { chosenBy, takes, ignores } = rules[kind];
  const chooser = chosenBy.find(isGiven);
  const foreign = everyFlag.find((flag) => isGiven(flag) && ![...chosenBy, ...takes, ...ignores].includes(flag));
  if (chooser === undefined || foreign === undefined) return kind;
  throw new QuorateError("E_USAGE", `${spelled(foreign, flags)} cannot be used with ${spelled(chooser, flags)}`);
}

function spelled(flag: Flag, { fence }: JobFlags): string {
  if (flag === "toFolder") return "--to-dir";
  if (flag === "intoLiving") return "--into-live";
  if (flag === "fence" && fence === false) return "--no-fence";
  return `--${flag.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}
