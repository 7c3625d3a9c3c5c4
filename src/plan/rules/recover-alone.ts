/** The first part of a recovery: all members stop, and the survivor becomes a cluster of one. */
import { everyone, type MemberSpec } from "../../cluster-file/spec.js";
import { factsAbout, withMember, type Facts } from "../../observe/facts.js";
import { bootstrapPath } from "../../observe/question.js";
import { logFolder } from "../../recovery/host-log.js";
import type { Step } from "../../steps/kinds.js";
import { reachable, type RecoveryRule } from "../recovery.js";
import type { PlanRequest } from "../request.js";
import { keptOnDisk } from "./move-foreign-data.js";
import { prepare } from "./prepare.js";
import { runAs } from "./restore-open.js";

/** Steps for those of the members that run, or that a reboot would start. */
export function disabling({ spec }: PlanRequest, now: Facts, members: readonly MemberSpec[]): Step[] {
  const supervised = spec.service.kind === "systemd";
  return reachable(members, now)
    .filter(
      (member) =>
        factsAbout(now, member).process !== "stopped" || (supervised && factsAbout(now, member).enabled !== "no"),
    )
    .map((member) => ({
      kind: "disable-member",
      member: member.name,
      unit: member.unit,
      bootstrap: bootstrapPath(member),
      supervised,
    }));
}

export const makeAlone: RecoveryRule = (request, now, record, survivor) => {
  const choice = request.diagnosis?.choice;
  const member = survivor.name;
  if (choice === undefined || now.found?.othersRemoved === true) return undefined;
  if (now.found?.copied !== true) {
    const steps = disabling(request, now, everyone(request.spec));
    if (steps.length > 0) return { title: "stop and fence all members", steps };
    return {
      title: `keep a full copy of the data of ${member}`,
      steps: [{ kind: "copy-data", member, copies: keptOnDisk(survivor, now, record.copy) }],
    };
  }
  const { removes: ids, loss, lastTerm, lastIndex } = choice;
  const log = { folder: logFolder(survivor), keep: String(loss.keep), last: `${lastTerm}/${lastIndex}` };
  return {
    title: `make ${member} a cluster of one`,
    steps: ids.length === 0 ? [] : [{ kind: "remove-others", member, ids, ...log }],
  };
};

/** The units of the others stay disabled while they have their old data. */
export const prepareSurvivor: RecoveryRule = (request, now, _record, { name }) => ({
  title: `fence ${name} from clients`,
  steps: prepare(request, now)?.steps.filter(({ member }) => member === name) ?? [],
});

/** The survivor may be a member that an earlier recovery had removed. */
export const startAlone: RecoveryRule = (request, now, _record, survivor) =>
  runAs(
    request.spec,
    request,
    withMember(now, survivor.name, { data: "ours" }),
    [survivor],
    `start ${survivor.name} behind the fence`,
  );

export const checkAlone: RecoveryRule = (_request, now, { revision, hash, bumpTo }, { name: member, peer }) => {
  const others = Object.keys(now.members).filter((name) => name !== member);
  if (now.found?.survivorChecked !== true)
    return {
      title: "check the cluster of one",
      steps: [{ kind: "check-survivor", member, peerUrl: peer.url, others, revision, hash }],
    };
  if (bumpTo === "0" || now.found.bumped === true) return undefined;
  return { title: "skip revisions that clients may have seen", steps: [{ kind: "bump-revision", member, to: bumpTo }] };
};
