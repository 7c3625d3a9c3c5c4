import { failureIn } from "../etcd-failure.js";
import { reachableHost } from "../observation.js";
import type { Cause, CauseFinder } from "./cause.js";
import { hasLeader, silentMembers } from "./symptoms.js";

/** etcd has ended, and its last log lines say why. */
export const processFailed: CauseFinder = (evidence) =>
  silentMembers(evidence).flatMap(({ member: { name } }): Cause[] => {
    const service = reachableHost(evidence.observation, name)?.service;
    if (service === undefined || service.state === "running" || service.state === "stopped") return [];
    const failure = failureIn(service.logTail, evidence.spec, name);
    if (failure === undefined) return [];
    const next = failure.next.replace("run the same command again", "run `quorate up`");
    return [
      {
        id: "process-failed",
        members: [name],
        what: `etcd on ${name} has ended: ${failure.cause}`,
        evidence: [],
        // A rebuild needs a quorum of the others.
        next: failure.needsData === true && !hasLeader(evidence) ? "run `quorate recover`" : next,
      },
    ];
  });
