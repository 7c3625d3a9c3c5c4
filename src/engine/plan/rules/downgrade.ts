import { factsAbout } from "../../observe/facts.ts";
import { canSpare } from "../../observe/quorum.ts";
import { isDone } from "../../steps/kinds.ts";
import { floorOf, nextHop, runningVersions, isComplete } from "../goal-version.ts";
import { compareVersions, lineOf } from "../../../base/versions/versions.ts";
import type { Rule } from "../request.ts";

/**
 * An older line can read the data of a newer one only after the downgrade has been enabled in etcd (website
 * v3.6/downgrades). The downgrade ends by itself when the last member runs the older line. Until every member has left
 * the older line, the cluster writes only what that line can read: going back from an unfinished upgrade needs no
 * downgrade.
 */
export const downgrade: Rule = (request, now) => {
  if (!isComplete(request, now)) return undefined;
  const line = lineOf(nextHop(request, now));
  const versions = [floorOf(request, now), ...runningVersions(now)];
  if (!versions.every((version) => compareVersions(lineOf(version), line) > 0)) return undefined;
  // If no member can be restarted, data that only the newer line can store would be lost for nothing.
  const restartable = request.spec.members.find(({ name }) => request.downtime || canSpare(now, name));
  if (restartable === undefined) return undefined;
  const everyone = Object.keys(now.members);
  const step = { kind: "allow-downgrade" as const, member: restartable.name, line, everyone };
  // Enabled is not enough: a member of the older line starts only on storage that has been rewritten for it.
  if (isDone(step, now)) return undefined;
  return { title: `enable the downgrade to ${line}`, steps: [step] };
};

/** Cancels a downgrade to a line below the requested version: it is obsolete, and blocks every upgrade. */
export const endDowngrade: Rule = (request, now) => {
  if (now.downgrade === "" || compareVersions(`${lineOf(request.version)}.0`, `${now.downgrade}.0`) <= 0)
    return undefined;
  const asked = request.spec.members.find((member) => factsAbout(now, member).serving === "yes");
  return (
    asked && {
      title: `cancel the downgrade to ${now.downgrade}, which is no longer requested`,
      steps: [{ kind: "cancel-downgrade", member: asked.name, line: now.downgrade }],
    }
  );
};
