/** After a step, only the parts of its host that it changes are read again. */
import type { HostObservation, HostPart, HostQuestion, Reachable } from "../../adapters/host/host.ts";

const fieldsOf: Readonly<Record<HostPart, readonly (keyof Reachable)[]>> = {
  process: [
    "service",
    "stats",
    "node",
    "definition",
    "foreignStart",
    "ownStart",
    "staticPods",
    "stopEffects",
    "dataAge",
    "dataUsers",
    "hungDisk",
    "databaseBytes",
    "listeners",
    "freePorts",
  ],
  data: ["data", "dataOwners", "dataMadeAt", "besideData"],
};

/** @param answer to a question with `only`, or without it @returns what is known of the whole host now */
export function withAnswer(
  known: HostObservation | undefined,
  answer: HostObservation,
  { only, service }: HostQuestion,
): HostObservation {
  if (only === undefined || known?.reach !== "reachable" || answer.reach !== "reachable") return answer;
  const fields = only.flatMap((part) => fieldsOf[part]).map((field) => [field, answer[field]]);
  // Only the observation of a stopped static pod finds its manifest.
  const unit = only.includes("process") ? undefined : known.texts[service.unitPath];
  const texts = { ...(unit !== undefined && { [service.unitPath]: unit }), ...answer.texts };
  return { ...known, ...Object.fromEntries(fields), texts, marker: answer.marker };
}
