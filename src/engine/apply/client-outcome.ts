/** How the wait for a step of a listed client ends. */
import { QuorateError } from "../../base/errors/errors.ts";
import { kindOf, type Step } from "../steps/kinds.ts";
import type { Watcher } from "./watcher.ts";

/** The step for the ConfigMap does not depend on the host that it names, since other nodes can stand in. */
export function isPastHope(step: Step, watcher: Watcher): boolean {
  if (kindOf(step).startsClient === true && watcher.clientStarts.hasGivenUp(step.member)) return true;
  return step.kind !== "write-external-etcd" && watcher.client(step.member) === undefined;
}

export function clientFailure(step: Step, watcher: Watcher): QuorateError {
  const seen = watcher.observation().clients?.hosts[step.member];
  const ofStart = kindOf(step).startsClient === true ? watcher.clientStarts.cause(step.member) : undefined;
  const cause = seen?.state === "unknown" ? seen.why : (ofStart ?? "its host does not show the change");
  return new QuorateError("E_CLIENT_FAILED", `${step.member} did not take the change: ${cause}`);
}

/** @returns a warning about a client that was started, and does not tell whether it is ready */
export function unknownReadiness(step: Step, watcher: Watcher): string | undefined {
  const readiness = kindOf(step).startsClient === true ? watcher.client(step.member)?.readiness : undefined;
  return readiness?.ready === "unknown"
    ? `it keeps running, but its readiness is unknown: ${readiness.why}`
    : undefined;
}
