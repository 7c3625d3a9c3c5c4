/** Adds the cause to the failure of a wait, from the logs of all members. */
import type { Spec } from "../../cluster-file/spec.ts";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import type { Cause } from "../observe/verdict.ts";
import { causesText, explainCauses } from "../diagnosis/explain.ts";
import { gatherEvidence } from "../diagnosis/evidence/gather.ts";
import type { World } from "../../world/world.ts";
import { again } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { dataRoom } from "../observe/database.ts";
import { orAnotherHost, remount } from "../plan/hazards/disk-advice.ts";
import { isWriteFailure } from "./lock.ts";

/** Failures that only say what did not happen. */
const symptoms: readonly ErrorCode[] = ["E_NOT_CONNECTED", "E_NO_EFFECT", "E_NO_QUORUM", "E_NOT_SERVING"];

/** To be called before a member is stopped or put back, which ends the fault. @returns the error to report */
export async function explainFailure(error: unknown, spec: Spec, world: World): Promise<unknown> {
  if (isWriteFailure(error)) return withWaysOut(error, spec);
  if (!(error instanceof QuorateError) || !symptoms.includes(error.code)) return error;
  const causes = await causesNow(spec, world);
  if (causes.length === 0 && error.code !== "E_NOT_CONNECTED") return error;
  const member = error.details.where ?? "MEMBER";
  const { text, ...instructions } = explainCauses(causes, member);
  const advice = causes.length > 0 ? instructions : adviceFor(spec, { kind: "read-log", member });
  return error.changed(`${error.message}. ${text}`, advice);
}

/** A disk has failed during the run. The next plan sees that, and goes on without the host where it can. */
function withWaysOut(error: QuorateError, spec: Spec): QuorateError {
  const member = spec.members.find(({ name }) => name === error.details.where);
  const isFormer = spec.former.some(({ name }) => name === error.details.where);
  if (member === undefined) return isFormer ? error.changed(error.parts, adviceFor(spec, again)) : error;
  const { name } = member;
  const mend: Remedy =
    error.code === "E_NO_SPACE" ? { kind: "free-space", members: [name], bytes: dataRoom } : remount(name, "its disk");
  return error.changed(error.parts, adviceFor(spec, mend, again, ...orAnotherHost(spec, member)));
}

/** What a run brings about by itself on its way. */
const ofTheRun = ["unfinished-restore", "unfinished-recovery", "learner-not-promoted"];

/** The others may be down because their turn has not come. */
export const holdsUp = ({ id, members }: Pick<Cause, "id" | "members">, awaited: readonly string[]): boolean =>
  !ofTheRun.includes(id) &&
  (lasting.includes(id) || members.length === 0 || members.some((name) => awaited.includes(name)));

/** @returns why the awaited members are not connected, in words; undefined when that is not known */
export async function causeNow(spec: Spec, world: World, awaited: readonly string[]): Promise<string | undefined> {
  const causes = (await causesNow(spec, world)).filter((cause) => holdsUp(cause, awaited));
  if (causes.length === 0) return undefined;
  if (causes.some(({ id }) => lasting.includes(id))) return explainCauses(causes, "MEMBER").text;
  // A log still ends with the fault that is being repaired, until its member has started.
  return `Perhaps outdated: ${causesText(causes)}`;
}

/** Causes that no waiting ends, unlike a peer that does not answer while it reads a large database. */
const lasting = ["ca-expired", "certificate-expired", "certificate-refused", "source-address"];

export const hasLastingCause = async (spec: Spec, world: World): Promise<boolean> =>
  (await causesNow(spec, world)).some(({ id }) => lasting.includes(id));

async function causesNow(spec: Spec, world: World): Promise<Cause[]> {
  const { findConnectionCauses } = await import("../diagnosis/verdict/causes.ts");
  try {
    return findConnectionCauses(await gatherEvidence(spec, world));
  } catch (error) {
    // The failure that is to be explained matters more than this one.
    if (error instanceof QuorateError) return [];
    throw error;
  }
}
