/** The guard of the steps that take one member away from a cluster that has to go on serving. */
import type { Facts } from "../observe/facts.ts";
import { byMetricsAlone, canSpare, isHealthy, isVoter } from "../observe/quorum.ts";
import type { Refusal } from "./step.ts";

/** @param meanwhile completes "while MEMBER", such as "restarts" */
export function refusalToSpare(now: Facts, member: string, meanwhile: string): Refusal | undefined {
  const unhealthy = Object.entries(byMetricsAlone(now).members).find(
    ([name, other]) => name !== member && isVoter(other) && !isHealthy(other),
  );
  if (unhealthy !== undefined) {
    const [name, { caughtUp }] = unhealthy;
    const what = caughtUp === "yes" ? "is not known to be connected with the others" : "does not serve or lags behind";
    return { code: "E_NO_SPARE", message: `${name} ${what}, so ${member} must stay up` };
  }
  const { process, isLeftAlone } = now.members[member] ?? {};
  const mayRun = process === "up" || (isLeftAlone === true && process !== "stopped");
  if (!mayRun || canSpare(now, member)) return undefined;
  const stalled = Object.keys(now.members).find((name) => name !== member && now.members[name]?.stalled === true);
  if (stalled !== undefined)
    return { code: "E_NO_SPARE", message: `${stalled} applies no proposal, so ${member} must stay up` };
  return { code: "E_NO_SPARE", message: `no voter can be spared while ${member} ${meanwhile}` };
}
