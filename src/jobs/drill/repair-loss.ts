/** Runs the job that healing has chosen for a lost member, compares the data, and tidies up. */
import type { Loss } from "../../adapters/records/drill-report.ts";
import { writeReplacements } from "../../adapters/records/healing.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { endpointChange, fileChange, withReplacements } from "../../cluster-file/replacements.ts";
import { compareHashes, type HashComparison } from "../../engine/observe/hashes.ts";
import { isOverride, type Plan } from "../../engine/plan/plan.ts";
import { asideParents } from "../../engine/steps/schedule-return.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import type { Healed } from "./loss.ts";
import { isByDropIn } from "../../engine/conformance/deviation.ts";
import { faultOfSpare, objectionToPlan } from "../heal/admit.ts";
import { titleOf, type HealAction } from "../heal/decision.ts";
import { observeApi } from "../watch/api.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { Decide } from "../run/prepared.ts";
import type { ChangeResult } from "../run/result.ts";
import type { Context } from "../connect/context.ts";
import type { JobEvent } from "../events.ts";
import { newReplacements, runAction } from "../heal/heal.ts";
import { lostHost, withHosts, withSpec } from "./lent-context.ts";

export interface LossRepair extends ChangeOptions {
  readonly loss: Loss;
  readonly action: HealAction;
  onRemoved?(): void;
  onRepaired?(): void;
}

export interface RepairedLoss extends Healed {
  /** That of the job; undefined when it has thrown. */
  readonly result: ChangeResult | undefined;
}

/** @param site its members are those from before the repair */
export async function repairLoss(context: Context, site: HostSite, repair: LossRepair): Promise<RepairedLoss> {
  const { loss, action } = repair;
  const added = newReplacements(action, site.spec);
  const spec = withReplacements(site.spec, added);
  const hosts = new Map(action.kind === "replace" ? [[loss.member, lostHost(loss.member)]] : []);
  const { result, failure } = await attempt(withHosts(context, hosts), action, repair);
  const isRemoved = failure === undefined || (await listedMembers(site))?.has(loss.memberId) === false;
  if (isRemoved && added.length > 0) await writeReplacements(spec.stateDir, spec.replacements ?? []);
  if (failure !== undefined) {
    const outcome = repair.signal?.aborted === true ? "open" : "failed";
    const advice = isRemoved ? [`${loss.member} is removed: resolve the cause, and run the same drill to finish`] : [];
    return { outcome, text: `${titleOf(action)}: ${failure}`, isRemoved, advice, result };
  }
  repair.onRepaired?.();
  const repaired = withSpec(context, spec);
  const hashes = await repaired.inWorld({}, (_, world) => settledHashes({ spec, world }));
  const done = { outcome: "repaired", text: titleOf(action), isRemoved, hashes, result } as const;
  if (action.kind !== "replace") return { ...done, advice: await removeOldData(site, loss, hashes) };
  const spare = spec.members.find(({ name }) => name === action.spare);
  const tasks = [endpointChange(spare ? [spare] : []), fileChange(spec.replacements ?? [])];
  return { ...done, spare, advice: [...tasks, ...(await retire(repaired, repair))] };
}

/** The names in etcd's member list, by ID. */
export type Listed = ReadonlyMap<string, string>;

/** @returns undefined when no member gives the list */
export async function listedMembers({ spec, world }: HostSite): Promise<Listed | undefined> {
  const { leader, members } = await observeApi(spec, world, () => undefined);
  if (leader === undefined) return undefined;
  return new Map(members.flatMap(({ memberId, name }) => (memberId === undefined ? [] : [[memberId, name]])));
}

interface Attempt {
  readonly result: ChangeResult | undefined;
  readonly failure: string | undefined;
}

/** Admits only what healing would admit. */
async function attempt(context: Context, action: HealAction, repair: LossRepair): Promise<Attempt> {
  let objection: string | undefined;
  let plan: Plan | undefined;
  const decide: Decide = async (prepared) => {
    const ofSpare = action.kind === "replace" ? faultOfSpare(action.spare, prepared.plan) : undefined;
    const mayLose = prepared.kind === "plan" && prepared.question.needsName ? prepared.question.text : undefined;
    objection ??= ofSpare ?? objectionToPlan(action, prepared.plan, prepared.survey)?.reason.text ?? mayLose;
    return objection === undefined ? "go-on" : "leave";
  };
  function onEvent(event: JobEvent): ReturnType<NonNullable<ChangeOptions["onEvent"]>> {
    if (event.type === "planned") plan = event.plan;
    const done =
      event.type === "run" && event.event.type === "stage-done" ? plan?.stages[event.event.stage] : undefined;
    if (done?.steps.some(({ kind }) => kind === "remove-member") === true) repair.onRemoved?.();
    return repair.onEvent?.(event);
  }
  try {
    const { signal, confirm } = repair;
    const command = `${context.command} (healing: ${titleOf(action)})`;
    const result = await runAction({ ...context, command, decide }, action, {
      signal,
      confirm,
      onEvent,
      checkHealth: false,
    });
    return { result, failure: objection ?? failureOf(result, action) };
  } catch (error) {
    if (!(error instanceof QuorateError) || error.code === "E_NOT_CONFIRMED") throw error;
    return { result: undefined, failure: error.message };
  }
}

/** A lost host cannot be tidied up by its replacement. */
function failureOf({ outcome, report, problems }: ChangeResult, { kind, member }: HealAction): string | undefined {
  if (outcome === "interrupted") return "it was interrupted";
  const isOpen = (one: { readonly member?: string | undefined }): boolean =>
    kind !== "replace" || one.member !== member;
  const [left] = report?.deviations.filter((one) => isOpen(one) && !isByDropIn(one)) ?? [];
  if (left !== undefined) return `${left.member ?? "the cluster"}: expected ${left.expected}, found ${left.found}`;
  return (
    report?.failure?.message ??
    problems.find((one) => one.severity !== "warn" && isOpen(one) && !isOverride(one))?.message
  );
}

const hashAttempts = 5;

async function settledHashes({ spec, world }: HostSite): Promise<HashComparison["verdict"]> {
  for (let attempts = 1; ; attempts += 1) {
    const { verdict } = await compareHashes(spec, world.cluster, world.clock);
    if (verdict !== "open" || attempts >= hashAttempts) return verdict;
    await world.clock.sleep(1_000);
  }
}

/** @returns what is left to the operator */
async function removeOldData(
  { spec, world }: HostSite,
  loss: Loss,
  hashes: HashComparison["verdict"],
): Promise<string[]> {
  const { member, moves } = loss;
  const { next } = adviceFor(spec, byHand`remove it when ${quorate("hash-check")} finds the hashes equal`);
  const kept = [`the old data of ${member} is kept in ${moves[0]?.to}: ${next}`];
  if (hashes !== "equal") return kept;
  try {
    await world
      .host(member)
      .act([
        ...moves.flatMap(({ to: path }) => [
          { do: "remove", path, data: true } as const,
          { do: "remove", path } as const,
        ]),
        ...asideParents(moves).map((path) => ({ do: "remove", path, ifEmpty: true }) as const),
      ]);
    return [];
  } catch (error) {
    if (error instanceof QuorateError) return kept;
    throw error;
  }
}

/** As healing does when a replaced host returns. @returns what is left to the operator */
async function retire(context: Context, repair: LossRepair): Promise<string[]> {
  const { member } = repair.loss;
  const { failure } = await attempt(context, { kind: "retire", member }, repair);
  if (failure === undefined) return [];
  const { next } = adviceFor(await context.readSpec(), byHand`run ${quorate("up")} after that edit`);
  return [`the host of ${member} was not cleared (${failure}): ${next}`];
}
