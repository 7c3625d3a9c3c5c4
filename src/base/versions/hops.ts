/**
 * Finds the upgrade path from the running versions to the desired one: one minor version at a time, without hops that a
 * hazard refuses, and only through versions that are offered. Pure.
 */
import { hazardNamed, hazardsOf, refusalOf, type Hazard } from "./hazards.ts";
import { choose } from "./policy.ts";
import {
  compareVersions,
  isExactVersion,
  lineOf,
  minorsApart,
  oldestFirst,
  parseVersion,
  withoutTagPrefix,
} from "./versions.ts";

export interface HopOptions {
  /** Ids of hazards that the operator accepts: `etcd.accept`. */
  readonly accept?: readonly string[];
  /** GOARCH of the hosts, where hazards differ by it. */
  readonly arch?: string;
}

export type MoveKind = "patch" | "upgrade" | "downgrade" | "roll-back";

/** One hop of the upgrade path: the members move from one version to the next. */
export interface UpgradeHop {
  readonly kind: MoveKind;
  /** The version before the hop. In a mixed cluster, the oldest for an upgrade and the newest for a downgrade. */
  readonly from: string;
  readonly to: string;
  /** Warnings, and refusals that the operator has accepted. */
  readonly hazards: readonly Hazard[];
  /** How long the hop can be reverted, as text for the user. */
  readonly window: string;
}

export interface Hops {
  readonly kind: "hops";
  /** Versions on the upgrade path in order, the desired one last; empty when every member runs it. */
  readonly hops: readonly string[];
  readonly legs: readonly UpgradeHop[];
}

export interface HopRefusal {
  readonly kind: "refused";
  /** Why there is no path. When it is `acceptable`, the operator can name it in `etcd.accept`. */
  readonly hazard: Hazard;
  readonly message: string;
  /** What to do. */
  readonly next: string;
  /** Set when there would be a path if a source offered another release. */
  readonly lacksRelease?: true;
}

/**
 * @param from running versions. A mixed cluster has several: its unfinished upgrade or downgrade is completed or
 *   reverted, and the lowest version decides which of the two `to` is.
 * @param to exact version
 * @param offered available versions; `to` need not be one of them
 * @throws QuorateError E_RELEASE_VERSION for a version that is not exact
 */
export function hopsBetween(
  from: string | readonly string[],
  to: string,
  offered: readonly string[],
  options: HopOptions = {},
): Hops | HopRefusal {
  const running = oldestFirst(typeof from === "string" ? [from] : from);
  const [low = to, high = to] = [running[0], running.at(-1)];
  parseVersion(to);
  const table = { to, offered: offered.filter(isExactVersion), options };
  if (minorsApart(low, high) > 1) return refusal(hazardNamed("too-mixed"), `members run ${running.join(", ")}`);
  if (low === to && high === to) return { kind: "hops", hops: [], legs: [] };
  const unfit = refusalOf(to);
  if (unfit !== undefined) return refusal(unfit, `etcd ${to} is refused: ${unfit.text}`);
  const isRollBack = minorsApart(low, high) === 1 && minorsApart(low, to) === 0;
  const legs = minorsApart(low, to) >= 0 && !isRollBack ? up(low, high, table) : down(low, high, table);
  return "kind" in legs ? legs : { kind: "hops", hops: legs.map((hop) => hop.to), legs };
}

/** The exact version for a line such as "3.6", or an exact version itself; undefined when no source offers the line. */
export function targetOf(asked: string, offered: readonly string[], arch?: string): string | undefined {
  const plain = withoutTagPrefix(asked);
  if (isExactVersion(plain)) return plain;
  return choose(
    offered.filter((version) => isExactVersion(version) && lineOf(version) === plain),
    arch,
  )?.version;
}

interface Table {
  readonly to: string;
  readonly offered: readonly string[];
  readonly options: HopOptions;
}

function up(low: string, high: string, table: Table): UpgradeHop[] | HopRefusal {
  const { to, options } = table;
  const legs: UpgradeHop[] = [];
  let now = low;
  while (minorsApart(now, to) > 0) {
    const line = lineAfter(now, 1);
    const gate = gateInto(line, now, options);
    if (gate !== undefined) {
      const isAccepted = gate.acceptable === true && options.accept?.includes(gate.id) === true;
      const newer = patchesOf(lineOf(now), table).filter((version) => compareVersions(version, now) > 0);
      const newest = choose(newer, options.arch)?.version;
      const past = newer.filter((version) => gateInto(line, version, options) === undefined);
      const by = choose(past, options.arch)?.version ?? (isAccepted ? newest : undefined);
      if (by !== undefined) {
        legs.push(hop("patch", now, by, options));
        now = by;
      } else if (!isAccepted) {
        const had =
          newest === undefined
            ? `no source of binaries has a newer ${lineOf(now)}`
            : `the newest available ${lineOf(now)} is ${newest}`;
        return lacking(refusal(gate, `there is no upgrade path from ${now} to ${line}: ${gate.text}; ${had}`));
      }
    }
    const begun = lineOf(high) === line ? [high] : [];
    const next = line === lineOf(to) ? to : choose([...patchesOf(line, table), ...begun], options.arch)?.version;
    if (next === undefined) return lineMissing(now, line, to);
    legs.push(hop("upgrade", now, next, options));
    now = next;
  }
  const rest = legs.length > 0 || now !== to ? now : high;
  if (rest !== to) legs.push(hop("patch", rest, to, options));
  return legs;
}

function down(low: string, high: string, table: Table): UpgradeHop[] | HopRefusal {
  const { to, options } = table;
  const legs: UpgradeHop[] = [];
  let now = high;
  while (minorsApart(to, now) > 0) {
    const line = lineAfter(now, -1);
    const begun = lineOf(low) === line && now === high;
    const closed = hazardNamed("downgrade-to-3.4");
    if (!begun && compareVersions(`${line}.0`, "3.5.0") < 0) return refusal(closed, closed.text);
    const had = begun ? [...patchesOf(line, table), low] : patchesOf(line, table);
    const next = line === lineOf(to) ? to : choose(had, options.arch)?.version;
    if (next === undefined) return lineMissing(now, line, to);
    legs.push(hop(begun ? "roll-back" : "downgrade", now, next, options));
    now = next;
  }
  return legs;
}

/** The hazard that refuses the hop from this version to a line, whether or not the operator has accepted it. */
const gateInto = (line: string, from: string, { arch }: HopOptions): Hazard | undefined =>
  hazardsOf({ trigger: "upgrade", running: [from], target: `${line}.0`, arch }).find(
    ({ severity, running }) => severity === "refuse" && running !== undefined,
  );

const patchesOf = (line: string, { offered }: Table): string[] => offered.filter((version) => lineOf(version) === line);

export function lineAfter(version: string, by: 1 | -1): string {
  const { major, minor } = parseVersion(version);
  return `${major}.${minor + by}`;
}

function hop(kind: MoveKind, from: string, to: string, { arch }: HopOptions): UpgradeHop {
  const trigger = kind === "roll-back" ? "patch" : kind;
  return {
    ...{ kind, from, to, window: rollBackWindow(kind, from, to) },
    hazards: hazardsOf({ trigger, running: [from], target: to, arch }),
  };
}

const refusal = (hazard: Hazard, message: string, next = hazard.next): HopRefusal => ({
  ...{ kind: "refused", hazard, message, next },
});

const lacking = (refused: HopRefusal): HopRefusal => ({ ...refused, lacksRelease: true });

const lineMissing = (now: string, line: string, to: string): HopRefusal =>
  lacking(
    refusal(
      hazardNamed("one-minor-at-a-time"),
      `the upgrade path from ${now} to ${to} leads through ${line}, and no acceptable ${line} is available`,
      `provide the newest etcd ${line}: set \`release.from\` in the cluster file to a directory with all releases of the path, or name a mirror or suite that has it`,
    ),
  );

function rollBackWindow(kind: MoveKind, from: string, to: string): string {
  const [before, after] = [lineOf(from), lineOf(to)];
  switch (kind) {
    case "patch":
      return `you can go back at any time, since all patches of ${after} use the same data format`;
    case "roll-back":
      return `at any time until the last member is back on ${after}: a member may run ${before} again`;
    case "upgrade":
      return `until the last member runs ${after}: members can go back to ${from}. After that, ${wayBack(from, to)}`;
    case "downgrade":
      return (
        `until the last member runs ${after}: the downgrade can be cancelled and members put back to ${from}.` +
        ` After that it is an upgrade again${gateAgain(to)}`
      );
  }
}

function wayBack(from: string, to: string): string {
  return compareVersions(to, "3.6.0") >= 0
    ? `the cluster can be downgraded to ${lineOf(from)}`
    : "the only way back is to restore the snapshot from before the upgrade into a new cluster";
}

const gateAgain = (to: string): string => {
  if (lineOf(to) === "3.5" && compareVersions(to, "3.5.32") < 0) return ", by way of 3.5.32 or later";
  return lineOf(to) === "3.6" && compareVersions(to, "3.6.11") < 0 ? ", by way of 3.6.11 or later" : "";
};
