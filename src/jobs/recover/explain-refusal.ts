/** Adds the cause to a recovery that is refused because members run, but cannot be asked or cannot reach each other. */
import type { Spec } from "../../cluster-file/spec.js";
import { explainCauses } from "../../engine/diagnosis/explain.js";
import { gatherEvidence } from "../../engine/diagnosis/evidence/gather.js";
import type { Cause } from "../../engine/observe/verdict.js";
import type { Diagnosed, Objection } from "../../engine/recovery/diagnosis.js";
import type { World } from "../../world/world.js";

const lacksCause = ({ code, next }: Objection): boolean =>
  (code === "E_QUORUM_ALIVE" || code === "E_MAY_SERVE") && next === undefined;

export async function explainRefusal(diagnosed: Diagnosed, spec: Spec, world: World): Promise<Diagnosed> {
  const { objections = [] } = diagnosed.diagnosis;
  if (!objections.some(lacksCause)) return diagnosed;
  const { findConnectionCauses } = await import("../../engine/diagnosis/verdict/causes.js");
  const causes = findConnectionCauses(await gatherEvidence(spec, world));
  const first = spec.members[0]?.name ?? "";
  const explained = objections.map((one) => (lacksCause(one) ? withCauses(one, causes, first) : one));
  return { ...diagnosed, diagnosis: { ...diagnosed.diagnosis, objections: explained } };
}

/** Such a fault is why `recover` was run, and not why it is refused. Its advice is the refused command. */
const isForRecover = ({ commands = [] }: Cause): boolean =>
  commands.some((words) => words[words.indexOf("quorate") + 1] === "recover");

/** @param first the member whose log is to be read when neither a cause nor the objection names one */
export function withCauses(objection: Objection, all: readonly Cause[], first: string): Objection {
  const { code, member, message } = objection;
  const own = all.filter(({ members }) => member === undefined || members.length === 0 || members.includes(member));
  const causes = own.filter((cause) => !isForRecover(cause));
  if (causes.length === 0 && own.length > 0 && code === "E_QUORUM_ALIVE") return objection;
  const { text, next } = explainCauses(causes, member ?? first);
  // A known cause does not end by itself, so there is nothing to wait for.
  return { ...(causes.length === 0 ? objection : { code, member }), message: `${message}. ${text}`, next };
}
