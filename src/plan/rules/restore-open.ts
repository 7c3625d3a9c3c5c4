/** The last part of a restore: the members start behind the fence, are checked, and start again for clients. */
import { memberNamed, type MemberSpec, type Spec } from "../../cluster-file/spec.js";
import { digestOf } from "../../files/digest.js";
import { factsAbout, type Facts } from "../../observe/facts.js";
import { stagedPath } from "../../observe/restore-record.js";
import type { Step } from "../../steps/kinds.js";
import { desiredOf } from "../desired.js";
import type { PlanRequest, Rule } from "../request.js";
import { membersAt, recordFile, restorationOf, specUntilChecked, startCheck } from "../restoration.js";

/** Stops those of the members that do not run as this spec says, and then starts them. */
export function runAs(
  spec: Spec,
  request: PlanRequest,
  now: Facts,
  members: readonly MemberSpec[],
  title: string,
): ReturnType<Rule> {
  const { version } = request;
  const all = members.map((member) => {
    const facts = factsAbout(now, member);
    return { member, facts, desired: desiredOf(spec, memberNamed(spec, member.name), version, facts.arch) };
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
  if (stops.length > 0) return { title: "stop the fenced members", steps: stops };
  return { title, steps: spec.etcd.settings[startCheck] === "false" ? starts : starts.slice(0, 1) };
}

export const startFenced: Rule = (request, now) => {
  const title = `start the members${restorationOf(request).fence ? " behind the fence" : ""}`;
  return runAs(specUntilChecked(request), request, now, request.spec.members, title);
};

export const checkMembers: Rule = (request) => {
  const members = request.spec.members.map(({ name }) => name);
  const { record } = restorationOf(request);
  return {
    title: "check the new cluster",
    steps: [{ kind: "check-restored", member: members[0] ?? "", members, record }],
  };
};

export const noteChecked: Rule = (request, now) => ({
  title: "record that clients may return",
  steps: membersAt(request, now, "replaced").map((member) => ({
    ...{ kind: "note-restore", member: member.name, ...recordFile(request, member, "checked"), remove: [] },
  })),
});

export const openToClients: Rule = (request, now) =>
  runAs(request.spec, request, now, membersAt(request, now, "checked"), "start the members for clients");

export const endRestore: Rule = (request, now) => ({
  title: "end the restore",
  steps: membersAt(request, now, "checked").map((member) => ({
    ...{ kind: "note-restore", member: member.name, ...recordFile(request, member, "done") },
    remove: [stagedPath(member), ...(restorationOf(request).folders[member.name] ?? []).map(({ staged }) => staged)],
  })),
});
