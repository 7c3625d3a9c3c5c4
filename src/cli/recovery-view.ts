/** Prints what a recovery reports besides its plan and its run. */
import { quorateText } from "../base/errors/instructions.ts";
import { hasSuccessor } from "../cluster-file/replaced-member.ts";
import type { JobEvent } from "../jobs/events.ts";
import type { RecoverResult } from "../jobs/recover/options.ts";
import { diagnosisJson, setAsideJson } from "../render/diagnosis-json.ts";
import { diagnosisLines } from "../render/diagnosis-text.ts";
import { setAsideLines } from "../render/set-aside-text.ts";
import { invocationOf } from "./connection/access.ts";
import type { Session } from "./session.ts";
import { fitted } from "../render/wrap.ts";

export function printDiagnosis(session: Session, event: JobEvent): void {
  if (event.type === "loss-found") {
    session.event({ type: "loss-found", setAside: setAsideJson(event.setAside) });
    session.print(...setAsideLines(event.setAside, session.layout.width), "");
  }
  if (event.type !== "diagnosed") return;
  const { recovery, repairs } = event;
  session.event(diagnosisJson(recovery.plan.cluster, recovery));
  session.print(
    ...(repairs > 0 ? ["", "After the repair:"] : []),
    ...diagnosisLines(recovery, session.layout, invocationOf(session)),
  );
}

export function printSurvivor(session: Session, { plan, survivor }: Pick<RecoverResult, "plan" | "survivor">): void {
  if (survivor === undefined) return;
  session.print(
    `${plan.cluster} serves again. The earlier data of ${survivor.name} is kept on its host:`,
    ...survivor.kept.map((path) => `  ${path}`),
  );
  if (survivor.isFull === true) {
    const recoverSpace = quorateText(invocationOf(session), "recover-space");
    const text = `! The database fills its quota, so etcd rejects writes: run ${recoverSpace}.`;
    session.note(...fitted([text], session.layout.width));
  }
  const missing = survivor.missing.filter((name) => !hasSuccessor(name));
  if (missing.length === 0) return;
  session.print(
    `Not members yet: ${missing.join(", ")}.`,
    `When their hosts are back, or replaced, run ${quorateText(invocationOf(session), "recover")} again.`,
  );
}
