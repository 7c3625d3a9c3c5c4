/** Survey and plan, and repeat that while the problems may end within seconds. */
import type { Clock } from "../../base/time/clock.ts";
import { parseJournal } from "../../engine/apply/journal.ts";
import type { Ledger } from "../../adapters/records/ledger.ts";
import { isTransient, type Plan } from "../../engine/plan/plan.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { World } from "../../world/world.ts";
import { planComparing, type Planned } from "./compare-before-adding.ts";
import { survey, type PlanOptions, type Survey } from "./survey/survey.ts";
import { withNamesResolved } from "./survey/resolve-names.ts";

/** How long a plan is made anew. The first of the two limits ends it. */
export interface Patience {
  /** Between two surveys. */
  readonly pauseMs: number;
  readonly mostSurveys?: number;
  /** The survey that begins after this time is the last. */
  readonly mostMs?: number;
}

/** Enough for members that start or catch up. */
const usualPatience: Patience = { pauseMs: 3_000, mostSurveys: 5 };

/** @param closer adds to each survey what only this plan needs */
export async function settledPlan(
  spec: Spec,
  world: World,
  options: PlanOptions = {},
  closer: (surveyed: Survey) => Promise<Survey> = async (surveyed) => surveyed,
): Promise<{ readonly surveyed: Survey; readonly plan: Plan }> {
  return settledPlanFrom(await survey(spec, world, options.goal), { spec, world }, options, closer);
}

/** Like `settledPlan`, for a caller that has made the first survey. */
export function settledPlanFrom(
  first: Survey,
  { spec, world }: HostSite,
  options: PlanOptions,
  closer: (surveyed: Survey) => Promise<Survey>,
): Promise<Planned> {
  const unused = [first];
  return untilSettled(world.clock, async () => {
    const found = await closer(unused.pop() ?? (await survey(spec, world, options.goal)));
    const surveyed = { ...found, past: await pastMembers(options.remove ?? [], world.ledger) };
    return planComparing(await withNamesResolved(surveyed, options, world), options, world);
  });
}

/** @param once surveys and plans */
export async function untilSettled<T extends { readonly plan: Plan }>(
  clock: Clock,
  once: () => Promise<T>,
  { pauseMs, mostSurveys = Infinity, mostMs = Infinity }: Patience = usualPatience,
): Promise<T> {
  const until = clock.elapsed() + mostMs;
  for (let surveys = 1; ; surveys += 1) {
    const isLast = surveys >= mostSurveys || clock.elapsed() >= until;
    const planned = await once();
    if (isLast || !isTransient(planned.plan)) return planned;
    await clock.sleep(pauseMs);
  }
}

/**
 * The words that name earlier members, by the journals of this operator's runs.
 * @param words names or IDs of members; an ID is known from the command that removed the member
 */
async function pastMembers(words: readonly string[], ledger: Ledger): Promise<string[]> {
  const found = new Set<string>();
  for (const run of words.length === 0 ? [] : await ledger.runs()) {
    const [begun] = parseJournal(await ledger.read(run), run);
    if (begun?.type !== "run-started") continue;
    const removes = begun.plan.stages.some(({ steps }) => steps.some(({ kind }) => kind === "remove-member"));
    const known = [...Object.keys(begun.plan.before.members), ...(removes ? begun.command.split(/[\s=]/) : [])];
    for (const word of words) if (known.includes(word)) found.add(word);
  }
  return [...found];
}
