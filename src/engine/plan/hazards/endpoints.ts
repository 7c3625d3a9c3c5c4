/** What endpoints alone do not show. Each is said, and none is taken for absent. */
import { namesText } from "../../../base/errors/advice.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import type { ListedObservation } from "../../observe/observation.ts";
import type { HazardCheck } from "../hazards.ts";
import type { Plan, Problem } from "../plan.ts";
import { isFull } from "../rules/reliable-members.ts";
import type { DisksByMember } from "../../observe/member-disk.ts";

export const nameEachMember = "name an endpoint for each member; behind a port-forward, forward one port for each";

const notSeen = (member: string | undefined, message: string, next: string): Problem => ({
  code: "E_NOT_SEEN",
  member,
  message,
  severity: "warn",
  next,
});

/** Members that no endpoint leads to, and endpoints that lead to no member. */
export const unseenHazards: HazardCheck<Connection> = ({ goal, observation }) => {
  const { unseen = {}, listed }: ListedObservation = observation;
  if (listed?.isHidden === true && (goal === "defragmented" || goal === "writable")) {
    const message = "the endpoint is a gRPC proxy, which hides the members; they are defragmented one by one";
    return [{ ...notSeen(undefined, message, "name the members' own endpoints"), severity: "refuse" }];
  }
  const names = Object.keys(unseen);
  const unanswered = Object.entries(listed?.unmatched ?? {}).map(([url, endpoint]) =>
    notSeen(
      undefined,
      `${url} leads to no member${"why" in endpoint ? `: ${endpoint.why}` : ""}`,
      "check the endpoint",
    ),
  );
  if (names.length === 0) return unanswered;
  const found = Object.entries(unseen).map(([name, { why }]) => `${name}: ${why}`);
  const message = `${names.join(", ")} ${names.length === 1 ? "was" : "were"} not seen`;
  const problem = { ...notSeen(undefined, message, nameEachMember), found: found.join("\n") };
  // History and keys are the same on all members, but the size of the file is not.
  return [goal === "writable" ? { ...problem, limits: true } : problem, ...unanswered];
};

/** Warnings about what a finished plan cannot know. */
export function unknownsOf(
  { goal, stages, before }: Plan,
  observation: ListedObservation,
  disks: DisksByMember = {},
): Problem[] {
  const steps = stages.flatMap((stage) => stage.steps);
  const problems: Problem[] = [];
  const defragmented = steps.flatMap((step) => (step.kind === "defragment-member" ? [step.member] : []));
  const unread = defragmented.filter((name) => !Object.hasOwn(disks, name));
  if (unread.length > 0) {
    const which = unread.length === defragmented.length ? "the members' disks" : `the disk of ${namesText(unread)}`;
    const next = "make sure that each member's disk has room for a second copy of the data in use";
    problems.push(notSeen(undefined, `the free space on ${which} is unknown`, next));
  }
  const withoutQuota = Object.entries(observation.etcd).flatMap(([name, endpoint]) =>
    endpoint.state === "serving" && endpoint.status.dbSizeQuota === 0n ? [name] : [],
  );
  if (withoutQuota.length > 0 && goal === "writable") {
    const message = `the quota of ${withoutQuota.join(", ")} is unknown, since no metrics report it`;
    const next = "if the next write raises the alarm, export and delete keys or raise the quota";
    problems.push({ ...notSeen(undefined, message, next), limits: true });
  }
  if (steps.length > 0 && isFull(before)) {
    const message = "a full etcd grants no lease, so quorate cannot lock out other operators during this run";
    problems.push({ code: "E_LOCAL_LOCK", member: undefined, message, severity: "warn" });
  }
  return problems;
}
