/** Prints the health check after a run that leaves a cluster running, and after a first start how to go on. */
import { join, relative } from "node:path";
import { adviceWord } from "../base/errors/advice.ts";
import type { Spec } from "../cluster-file/spec.ts";
import { currentLink } from "../engine/observe/question.ts";
import { hasEnded, type ChangeResult } from "../jobs/run/result.ts";
import { healthJson } from "../render/health-lines.ts";
import { printHealth } from "./print-health.ts";
import { codeOf } from "./print-result.ts";
import { exit, type Session } from "./session.ts";
import { advisedCommand } from "../base/errors/advised-command.ts";
import { invocationOf } from "./connection/access.ts";

/** Print the health that was checked after a run that was applied fully or partly. @returns the exit code */
export function printProof(session: Session, result: ChangeResult): number {
  const { health, plan, survey, outcome } = result;
  if (health === undefined || !hasEnded(result)) return codeOf(result);
  session.event({ type: "health", ...healthJson(plan.cluster, health) });
  session.print("");
  printHealth(session, health);
  if (health.healthy && isFirstStart(result)) session.print("", ...howToGoOn(session, survey.spec));
  return health.healthy || outcome === "degraded" ? codeOf(result) : exit.trouble;
}

/** A restore onto empty hosts also forms a cluster, but not a new one for its operator. */
const isFirstStart = ({ plan }: ChangeResult): boolean => plan.goal === "running" && plan.before.formed === "no";

/** Commands to use, check and stop the cluster. Under npm, they need `npx`, since quorate is not on the PATH. */
export function howToGoOn(session: Session, spec: Spec): string[] {
  const launcher = session.terminal.env["npm_execpath"] === undefined ? [] : ["npx"];
  const call = (...args: readonly string[]): string => {
    const words = advisedCommand(invocationOf(session), args);
    // Before `sudo`, npx would look for a package of that name.
    const launched = words.toSpliced(words.indexOf("quorate"), 0, ...launcher);
    return launched.map(adviceWord).join(" ");
  };
  const lines = [
    ["use it", `eval "$(${call("export", "etcdctl")})"`],
    ["", `${etcdctlOf(spec, session.terminal.cwd)} put hello world`],
    ["check it", call("status")],
    ["stop it", `${call("stop")}   (\`${call("destroy")}\` also removes the data)`],
  ] as const;
  return lines.map(([label, text]) => `  ${session.layout.style.dim(label.padEnd(11))}${text}`);
}

/** A local cluster has etcdctl beside its etcd. For remote hosts, etcdctl is assumed to be on the PATH. */
function etcdctlOf({ members }: Spec, cwd: string): string {
  const [first] = members;
  if (first?.host.kind !== "local") return "etcdctl";
  return adviceWord(relative(cwd, join(currentLink(first), "etcdctl")));
}
