/** The first part of a recovery: the new data is made and tried, all members stop, and the survivor serves alone. */
import { digestOf } from "../../../base/files/digest.ts";
import { everyone, type MemberSpec } from "../../../cluster-file/spec.ts";
import { factsAbout, withMember, type Facts } from "../../observe/facts.ts";
import { highest } from "../../observe/observation.ts";
import { bootstrapPath } from "../../observe/question.ts";
import { isFenced, removedBy } from "../../observe/recovery-record.ts";
import { stagedPath } from "../../observe/restore-record.ts";
import { logFolder } from "../../../data/salvage/folders.ts";
import type { Step } from "../../steps/kinds.ts";
import { stateOwnerOf, type desiredOf } from "../desired.ts";
import { noting, reachable, type RecoveryRule } from "../recovery.ts";
import type { PlanRequest, Rule } from "../request.ts";
import { forUncheckedStart } from "../restoration.ts";
import { prepare } from "./prepare.ts";
import { runAs } from "./restore-open.ts";
import { supervisorOf } from "../../../adapters/host/places/supervisors.ts";
import { stopsOfLeftAlone } from "./stop.ts";

/** Steps for those of the members that run, or that a reboot would start. */
export function disabling({ spec }: PlanRequest, now: Facts, members: readonly MemberSpec[]): Step[] {
  const supervised = supervisorOf(spec).startsAtBoot;
  const disabled = reachable(members, now)
    .filter(
      (member) =>
        factsAbout(now, member).process !== "stopped" || (supervised && factsAbout(now, member).enabled !== "no"),
    )
    .map((member): Step => ({
      kind: "disable-member",
      member: member.name,
      unit: member.unit,
      bootstrap: bootstrapPath(member),
      supervised,
    }));
  // As in `disable-member`: without a quorum, etcd would wait for requests that cannot end.
  return [...disabled, ...stopsOfLeftAlone(spec, members, now, 0.3)];
}

/** Adopted members get quorate's unit too: their own is disabled, and would not let them join. */
export const prepareAll: Rule = (request, now) => {
  const unaccepted = Object.entries(now.members).reduce(
    (facts, [name, { adopted }]) => withMember(facts, name, { adopted: adopted && { ...adopted, config: "" } }),
    now,
  );
  return prepare(request, unaccepted);
};

/** A release or a certificate that cannot be had must end the run while the survivor is as it was. */
export const prepareFiles: RecoveryRule = (request, now) => ({
  title: "prepare the hosts without changing any member",
  steps: prepareAll(request, now)?.steps.filter(({ kind }) => kind !== "install-unit") ?? [],
});

export const stageSurvivor: RecoveryRule = ({ spec, diagnosis, version }, now, record, survivor) => {
  const { choice, folders = [] } = diagnosis ?? {};
  if (choice === undefined || factsAbout(now, survivor).staged === record.copy) return undefined;
  const { memberId, database, snapshot, replaysV2 } = choice.source;
  const { clusterId, revision, bumpTo, term = "1", index } = record;
  const keep = String(choice.loss.keep);
  const removed = removedBy({ ...record, phase: "alone" });
  const mends = choice.source.mending && ({ mends: true } as const);
  const step: Step = {
    kind: "copy-data",
    member: survivor.name,
    copies: folders.map(({ path, staged }) => ({ path, to: staged })),
    order: {
      version,
      clusterId,
      memberId,
      database,
      snapshot,
      keep,
      replaysV2,
      revision,
      bumpTo,
      term,
      ...(index !== undefined && { index }),
      removed,
      ...mends,
      ...(choice.setsBack === true && { setsBack: { exact: record.exact === true } }),
    },
    ...(choice.source.isUndamaged === true && { startIsTrial: true }),
    user: spec.service.user,
    group: spec.service.group,
    note: { path: stagedPath(survivor), text: record.copy, mode: "0644", ...stateOwnerOf(spec) },
  };
  return { title: `prepare a one-member cluster from a copy of ${survivor.name}`, steps: [step] };
};

export const stopAll: RecoveryRule = (request, now) =>
  request.diagnosis?.choice && { title: "stop all members", steps: disabling(request, now, everyone(request.spec)) };

export const exchangeSurvivor: RecoveryRule = ({ spec, diagnosis }, now, record, survivor) => {
  if (factsAbout(now, survivor).staged !== record.copy) return undefined;
  const { choice, folders = [] } = diagnosis ?? {};
  const { user, group } = spec.service;
  const step: Step = {
    kind: "remove-others",
    member: survivor.name,
    folder: logFolder(survivor),
    ids: record.removes,
    keep: String(choice?.loss.keep ?? ""),
    last: choice?.source.hasSoundLog === true ? `${choice.lastTerm}/${choice.lastIndex}` : "",
    ...(choice?.lastEntryAt !== undefined && { lastAt: choice.lastEntryAt }),
    exchanges: folders.map((folder) => ({ ...folder, owner: user, group })),
    stagedNote: stagedPath(survivor),
    note: noting(spec, survivor, { ...record, phase: "alone" }),
  };
  return { title: `make ${survivor.name} a cluster of one`, steps: [step] };
};

/** The units of the others stay disabled while they have their old data. */
export const prepareSurvivor: RecoveryRule = (request, now, _record, survivor) => {
  const facts = factsAbout(now, survivor);
  const { unit } = forUncheckedStart(request.spec, survivor, request.version, facts.arch);
  const hasUnit = facts.unit === digestOf(unit.text) && facts.enabled === "yes";
  const own = prepareAll(request, now)?.steps.filter(({ member }) => member === survivor.name) ?? [];
  const steps = own.flatMap((step): Step[] => {
    if (step.kind !== "install-unit") return [step];
    return hasUnit ? [] : [{ ...step, ...unit }];
  });
  return { title: `write the unit of ${survivor.name}`, steps };
};

/** The survivor may be a member that an earlier recovery had removed. @param unitOf makes the unit for this start */
export function startAlone(unitOf: typeof desiredOf): RecoveryRule {
  return (request, now, record, survivor) =>
    runAs(
      request.spec,
      request,
      withMember(now, survivor.name, { data: "ours" }),
      [survivor],
      `start ${survivor.name} ${isFenced(record) ? "with clients kept out" : "for clients"}`,
      unitOf,
    );
}

export const checkAlone: RecoveryRule = (_request, now, record, { name: member, peer }) => {
  const { hash, bumpTo } = record;
  const others = Object.keys(now.members).filter((name) => name !== member);
  const revision = isFenced(record) ? record.revision : String(highest([BigInt(record.revision), BigInt(bumpTo)]));
  if (now.found?.survivorChecked !== true)
    return {
      title: "check the cluster of one",
      steps: [{ kind: "check-survivor", member, peerUrl: peer.url, others, revision, hash }],
    };
  if (!isFenced(record) || bumpTo === "0" || now.found.bumped === true) return undefined;
  return {
    title: "raise the revision above any that clients may have seen",
    steps: [{ kind: "bump-revision", member, to: bumpTo }],
  };
};
