/** The health check after every run that leaves a cluster running, and how health is printed. */
import { join, relative } from "node:path";
import type { Spec } from "../cluster-file/spec.js";
import { adviceWord } from "../base/errors/advice.js";
import { proveHealth, type Health } from "../engine/observe/health.js";
import { currentLink } from "../engine/observe/question.js";
import { healthJson, healthLine, healthSummary } from "../render/health-lines.js";
import { verdictLines } from "../render/verdict-text.js";
import type { World } from "../world/world.js";
import { exit, fileOption, type Session } from "./session.js";

/** Check the members if the run was applied fully or partly. @param code the run's exit code @returns the exit code */
export async function prove(session: Session, spec: Spec, world: World, code: number): Promise<number> {
  if (code !== exit.done && code !== exit.degraded) return code;
  const health = await proveHealth(spec, world.cluster);
  session.event({ type: "health", ...healthJson(spec.name, health) });
  session.print("");
  printHealth(session, health);
  if (health.healthy) session.print("", ...howToGoOn(session, spec));
  return health.healthy || code === exit.degraded ? code : exit.trouble;
}

/** Commands to use, check and stop the cluster. Under npm, they need `npx`, since quorate is not on the PATH. */
function howToGoOn(session: Session, spec: Spec): string[] {
  const call = session.terminal.env["npm_execpath"] === undefined ? "quorate" : "npx quorate";
  const named = fileOption(session);
  const lines = [
    ["use it", `eval "$(${call} export etcdctl${named})" && ${etcdctlOf(spec, session.terminal.cwd)} put hello world`],
    ["check it", `${call} status${named}`],
    ["stop it", `${call} stop${named}   (the data stays; \`${call} destroy${named}\` removes it)`],
  ] as const;
  return lines.map(([label, text]) => `  ${session.layout.style.dim(label.padEnd(11))}${text}`);
}

/** A local cluster has etcdctl beside its etcd. For remote hosts, etcdctl is assumed to be on the PATH. */
function etcdctlOf({ service, members }: Spec, cwd: string): string {
  const [first] = members;
  if (service.kind !== "process" || first === undefined) return "etcdctl";
  return adviceWord(relative(cwd, join(currentLink(first), "etcdctl")));
}

export function printHealth(session: Session, health: Health): void {
  if (health.members.every(({ healthy }) => healthy)) session.print(...health.members.map(healthLine));
  else for (const member of health.members) session[member.healthy ? "print" : "note"](healthLine(member));
  // Standard output has only the lines that etcdctl prints too, so that scripts written for etcdctl work.
  if (health.remarks.length > 0 || !health.healthy) session.note(...healthSummary(health));
  if (health.verdict !== undefined) session.note(...verdictLines("The cluster", health.verdict, session.layout));
}
