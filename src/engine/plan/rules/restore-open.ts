/** The last part of a restore: the members start and are checked. Behind the fence, they start again for clients. */
import { memberNamed, type MemberSpec, type Spec } from "../../../cluster-file/spec.ts";
import { digestOf } from "../../../base/files/digest.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { keptPath, stagedPath } from "../../observe/restore-record.ts";
import type { Step } from "../../steps/kinds.ts";
import { desiredOf } from "../desired.ts";
import type { PlanRequest, Rule } from "../request.ts";
import {
  behindFence,
  forUncheckedStart,
  membersAt,
  recordFile,
  restorationOf,
  startCheck,
  withoutStartCheck,
} from "../restoration.ts";

/**
 * Stops those of the members that do not run as this spec says, and then starts them.
 * @param unitOf makes the units for this start
 */
export function runAs(
  spec: Spec,
  request: PlanRequest,
  now: Facts,
  members: readonly MemberSpec[],
  title: string,
  unitOf: typeof desiredOf = desiredOf,
): ReturnType<Rule> {
  const { version } = request;
  const all = members.map((member) => {
    const facts = factsAbout(now, member);
    return { member, facts, desired: unitOf(spec, memberNamed(spec, member.name), version, facts.arch) };
  });
  const behind = all.filter(({ facts, desired }) => facts.config !== desired.config);
  const units = behind
    .filter(({ facts, desired }) => facts.unit !== digestOf(desired.unit.text) || facts.enabled !== "yes")
    .map(({ member: { name, unit }, desired }): Step => ({
      kind: "install-unit",
      member: name,
      unit,
      ...desired.unit,
      ...desired.owner,
    }));
  // A member that has lost its data again is left to `up`.
  const starts = behind
    .filter(({ facts }) => facts.data === "ours")
    .map(({ member: { name, unit }, desired: { config } }): Step => ({
      ...{ kind: "start-member", member: name, unit, config, version, bootstrap: undefined },
    }));
  if (units.length > 0) return { title: `write the units to ${title}`, steps: units };
  // They have no clients, and the leader would wait seven seconds for another member to take over.
  const stops = behind
    .filter(({ facts }) => facts.process !== "stopped")
    .map(({ member: { name, unit } }): Step => ({ kind: "stop-member", member: name, unit, graceSeconds: 1 }));
  if (stops.length > 0) return { title: "stop the members that are closed to clients", steps: stops };
  const { settings } = (unitOf === forUncheckedStart ? withoutStartCheck(spec) : spec).etcd;
  return { title, steps: settings[startCheck] === "false" ? starts : starts.slice(0, 1) };
}

export const startFenced: Rule = (request, now) =>
  restorationOf(request).fence
    ? runAs(behindFence(request.spec), request, now, request.spec.members, "start the members, still closed to clients")
    : undefined;

export const checkFenced: Rule = (request) => (restorationOf(request).fence ? checkOf(request) : undefined);

/** A member that is lost by now must not keep the restore from ending; the end of the run reports it. */
export const checkOpen: Rule = (request, now) => {
  const running = membersAt(request, now, "checked").filter((member) => factsAbout(now, member).process === "up");
  const isDue = !restorationOf(request).fence && now.found?.restored === undefined;
  return isDue && running.length === request.spec.members.length ? checkOf(request) : undefined;
};

function checkOf(request: PlanRequest): ReturnType<Rule> {
  const members = request.spec.members.map(({ name }) => name);
  const { record } = restorationOf(request);
  return {
    title: "check the new cluster",
    steps: [{ kind: "check-restored", member: members[0] ?? "", members, record }],
  };
}

export const noteChecked: Rule = (request, now) => ({
  title: "record on each host that the restored data is ready for clients",
  steps: membersAt(request, now, "replaced").map((member) => ({
    ...{ kind: "note-restore", member: member.name, ...recordFile(request, member, "checked"), remove: [] },
  })),
});

/**
 * The cluster file was edited after clients had returned to the restored data. The restore then ends without that edit,
 * since it would stop all members together. `up` applies it to one at a time.
 */
function isLeftToUp(request: PlanRequest, now: Facts, member: MemberSpec): boolean {
  const { isChecked, fence } = restorationOf(request);
  if (!isChecked || fence) return false;
  const { process, config, arch, move, otherOwner } = factsAbout(now, member);
  const runsOtherwise = process === "up" && config !== desiredOf(request.spec, member, request.version, arch).config;
  return runsOtherwise || move !== undefined || otherOwner !== undefined;
}

export const openToClients: Rule = (request, now) => {
  const members = membersAt(request, now, "checked").filter((member) => !isLeftToUp(request, now, member));
  return runAs(request.spec, request, now, members, "start the members for clients", forUncheckedStart);
};

export const endRestore: Rule = (request, now) => ({
  title: "finish the restore",
  steps: membersAt(request, now, "checked").flatMap((member): Step[] => {
    const facts = factsAbout(now, member);
    const { unit, owner } = desiredOf(request.spec, member, request.version, facts.arch);
    const usual: Step = { kind: "install-unit", member: member.name, unit: member.unit, ...unit, ...owner };
    const staged = (restorationOf(request).folders[member.name] ?? []).map((folder) => folder.staged);
    const done: Step = {
      kind: "note-restore",
      member: member.name,
      ...recordFile(request, member, "done"),
      remove: [stagedPath(member), keptPath(member), ...staged],
    };
    const keepsUnit =
      (facts.unit === digestOf(unit.text) && facts.enabled === "yes") || isLeftToUp(request, now, member);
    return keepsUnit ? [done] : [usual, done];
  }),
});
