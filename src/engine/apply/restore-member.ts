/** Puts back what a run has changed for a member or client that then fails: its settings, or its node's control plane. */
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import type { Facts } from "../observe/facts.ts";
import { isHealthy, isVoter } from "../observe/quorum.ts";
import { lineOf } from "../../base/versions/versions.ts";
import { configIn } from "../observe/unit-command.ts";
import type { Plan, Stage } from "../plan/plan.ts";
import { installing } from "../steps/install-unit.ts";
import { bringBack } from "../steps/drop-ins.ts";
import { kindOf, type Step } from "../steps/kinds.ts";
import { isUnitOf, stopAndStart, type RestartWithUnit } from "../steps/restart-member.ts";
import type { HostStageContext } from "./stage-context.ts";
import type { Begun } from "./step-events.ts";
import { startIn } from "../observe/member-start.ts";
import { settingsInUnit } from "../observe/member-tls.ts";
import { putCertificatesBack } from "./replaced-certificates.ts";
import { putClientBack } from "./restore-client.ts";

/** Failures of the member itself; others, such as a lost connection to its host, leave no way to restore it. */
const curable: readonly ErrorCode[] = ["E_NOT_CONNECTED", "E_MEMBER_FAILED", "E_NO_EFFECT"];

/** Milliseconds between two checks whether the member serves and is connected again. */
const pause = 500;

/** @returns the error to report: the original one with the result of the restore. Never throws errors of the host. */
export async function putBack(one: Begun, error: unknown, stageContext: HostStageContext): Promise<unknown> {
  if (one.step.kind === "restart-client" && error instanceof QuorateError && error.code === "E_CLIENT_FAILED") {
    const outcome = await putClientBack(one.step, stageContext);
    return outcome === undefined ? error : withOutcome(error, outcome);
  }
  const step = kindOf(one.step).restart?.(one.step);
  if (step === undefined || !(error instanceof QuorateError) || !curable.includes(error.code)) return error;
  const { member } = step;
  const found = await unitBefore(step, stageContext);
  if ("reason" in found)
    return withOutcome(error, `${member} was not restored to its earlier settings: ${found.reason}`);
  const replaced = stageContext.replaced.get(member);
  const ofCertificates =
    replaced && (await putCertificatesBack(replaced, stageContext, settingsInUnit(found.text ?? "")));
  const ending = (ofSettings: string): QuorateError =>
    withOutcome(error, ofCertificates === undefined ? ofSettings : `${ofSettings}. ${ofCertificates}`);
  try {
    await startAsBefore(step, found.text, stageContext);
  } catch (failure) {
    if (!(failure instanceof QuorateError)) throw failure;
    return ending(`${member} could not be restored to its earlier settings: ${failure.message}`);
  }
  const healthy = await isHealthyAgain(member, stageContext);
  stageContext.emit({ type: "member-put-back", step: one.id, member, healthy });
  const now = healthy ? "is healthy again" : `is not healthy ${stageContext.watcher.connectTimeout / 1000} s later`;
  return ending(`${member} was restored to its earlier settings, and ${now}`);
}

/**
 * kubelet keeps trying a pod that does not start, so the member serves once its fault is corrected. The control plane
 * must not stay stopped then. Where data is replaced it must, until the run is continued.
 * @param failed the position of the stage that has failed
 */
export async function putControlPlanesBack(
  { stages, before }: Plan,
  failed: number,
  error: QuorateError,
  { world }: HostStageContext,
): Promise<QuorateError> {
  if (!curable.includes(error.code)) return error;
  const membersOf = (some: readonly Stage[], wanted: Step["kind"]): string[] =>
    some.flatMap(({ steps }) => steps.filter(({ kind }) => kind === wanted).map(({ member }) => member));
  const stopped = membersOf(stages.slice(0, failed), "stop-control-plane");
  const members = membersOf(stages.slice(failed, failed + 1), "start-member").filter(
    (name) =>
      stopped.includes(name) && before.members[name]?.data === "ours" && before.members[name].listed !== "absent",
  );
  if (members.length === 0) return error;
  const starts = await Promise.allSettled(members.map((name) => world.host(name).act([{ do: "start-control-plane" }])));
  const isBack = starts.every(({ status }) => status === "fulfilled");
  return withOutcome(
    error,
    `The control plane of ${members.join(", ")} ${isBack ? "was started again" : "is still stopped"}`,
  );
}

export const withOutcome = ({ code, message, details }: QuorateError, outcome: string): QuorateError =>
  new QuorateError(code, `${message}. ${outcome}`, details);

/**
 * @returns the text of the earlier unit, or the reason why the member must not be restored. The text is undefined when
 * the earlier unit belongs to a package: it applies again once quorate's unit is removed.
 */
async function unitBefore(
  { member, version, file, before, relocation }: RestartWithUnit,
  { watcher }: HostStageContext,
): Promise<{ readonly text: string | undefined } | { readonly reason: string }> {
  if (relocation !== undefined) return { reason: "they do not fit the new place or owner of its files" };
  if (before === undefined) return { reason: "this change cannot be reverted" };
  await watcher.look(member, "host");
  const host = watcher.host(member);
  if (host?.reach !== "reachable") return { reason: "its host cannot be reached" };
  const ofPackage = before.adoptedUnit === "absent";
  const text = ofPackage ? undefined : host.texts[before.kept];
  if (!ofPackage && (text === undefined || !isUnitOf(text, before)))
    return { reason: "its earlier unit file is no longer available" };
  const facts = watcher.facts();
  const hasMoved = text !== undefined && configIn(text) !== undefined && listensAt(text) !== listensAt(file.text);
  if (hasMoved || facts.members[member]?.listedPeerUrl !== before.listedPeerUrl)
    return { reason: "its address has changed" };
  // When every member runs a newer minor version, the cluster version follows, and older binaries are refused.
  if (lineOf(version) !== lineOf(before.version) && !anotherRuns(lineOf(before.version), facts, member))
    return {
      reason: `no other member runs etcd ${lineOf(before.version)} any more, so the cluster may refuse that version`,
    };
  return { text };
}

const listensAt = (text: string): string | undefined => startIn(text).flags["listen-peer-urls"]?.value;

const anotherRuns = (line: string, facts: Facts, member: string): boolean =>
  Object.entries(facts.members).some(
    ([name, other]) => name !== member && isVoter(other) && other.version !== "" && lineOf(other.version) === line,
  );

async function startAsBefore(
  { member, unit, file }: RestartWithUnit,
  text: string | undefined,
  stageContext: HostStageContext,
): Promise<void> {
  await stageContext.world
    .host(member)
    .act([
      ...bringBack(file.path, file.dropIns ?? []),
      ...(text === undefined
        ? ([{ do: "remove", path: file.path }, { do: "reload-units" }] as const)
        : installing(unit, { ...file, text, dropIns: [] }, stageContext.spec)),
      ...stopAndStart(unit, stageContext.spec),
    ]);
}

async function isHealthyAgain(member: string, { world, watcher }: HostStageContext): Promise<boolean> {
  const until = world.clock.elapsed() + watcher.connectTimeout;
  watcher.forget(member);
  for (;;) {
    await watcher.observeCluster();
    await watcher.observeConnections();
    const facts = watcher.facts().members[member];
    if (facts !== undefined && isHealthy(facts)) return true;
    if (world.clock.elapsed() >= until) return false;
    await world.clock.sleep(pause);
  }
}
