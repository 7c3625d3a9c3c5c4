/** Undoing a restore: no restored member runs any more when the first old one starts. */
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import type { PlanRequest, Rule } from "../request.ts";
import { recordFile, restorationOf, type Undoing } from "../restoration.ts";
import { quickStop } from "./restore-exchange.ts";
import { supervisorOf } from "../../../adapters/host/places/supervisors.ts";

/** The members on whose hosts the restore is not undone yet. */
const pending = (request: PlanRequest, now: Facts): (Undoing & { readonly member: MemberSpec })[] =>
  request.spec.members.flatMap((member) => {
    const undoing = restorationOf(request).undoing?.[member.name];
    return undoing === undefined || factsAbout(now, member).restore === undefined ? [] : [{ ...undoing, member }];
  });

export const noteUndoing: Rule = (request, now) => ({
  title: "begin to undo the restore; from here on, it can only be undone",
  steps: pending(request, now).flatMap(({ member }) => {
    const { phase = "begun", undone } = factsAbout(now, member).restore ?? {};
    if (undone === true) return [];
    const disable = supervisorOf(request.spec).startsAtBoot ? member.unit : undefined;
    return [{ kind: "note-restore", member: member.name, ...recordFile(request, member, phase), remove: [], disable }];
  }),
});

export const stopRestored: Rule = (request, now) => ({
  title: "stop the restored members",
  steps: pending(request, now)
    .filter(({ member, keepsRunning }) => !keepsRunning && factsAbout(now, member).process !== "stopped")
    .map(({ member }) => quickStop(member)),
});

export const returnEverywhere: Rule = (request, now) => ({
  title: "return to the old data",
  steps: pending(request, now).map(({ member, from, starts }) => ({
    kind: "return-data",
    member: member.name,
    ...recordFile(request, member, "done"),
    from,
    starts,
  })),
});
