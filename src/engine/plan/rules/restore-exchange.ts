/** The second part of a restore: the old members stop, and the new data takes the place of theirs. */
import { join } from "node:path";
import { everyone, memberNamed, type MemberSpec } from "../../../cluster-file/spec.ts";
import { factsAbout, withMember } from "../../observe/facts.ts";
import { bootstrapPath, keptUnitPath } from "../../observe/question.ts";
import { inPlaceOf } from "../../steps/install-unit.ts";
import type { Step } from "../../steps/kinds.ts";
import { desiredOf } from "../desired.ts";
import type { Rule } from "../request.ts";
import { behindFence, forUncheckedStart, membersAt, recordFile, restorationOf } from "../restoration.ts";
import { retire } from "./remove-members.ts";
import { preparations } from "./restore-stage.ts";
import { supervisorOf } from "../../../adapters/host/places/supervisors.ts";
import { stopsOfLeftAlone } from "./stop.ts";

export const beginRestore: Rule = (request, now) => ({
  title: "begin: from here on, the restore has to be finished or undone",
  steps: membersAt(request, now, undefined).map((member) => {
    const { process, serving, restore } = factsAbout(now, member);
    const folders = restorationOf(request).folders[member.name] ?? [];
    return {
      kind: "note-restore",
      member: member.name,
      ...recordFile(request, member, "begun"),
      remove: [],
      disable: supervisorOf(request.spec).startsAtBoot ? member.unit : undefined,
      keep: { folders, ran: process === "up", served: serving === "yes", isAnew: restore !== undefined },
    };
  }),
});

/**
 * Seconds from SIGTERM to SIGKILL. etcd would wait seven seconds for its watchers, and a leader as long for another
 * member to take over. What a member has acknowledged is in its log, and within 100 ms in its database too.
 */
const shortGraceSeconds = 0.3;

export function quickStop({ name, unit }: MemberSpec): Step {
  return { kind: "stop-member", member: name, unit, graceSeconds: shortGraceSeconds };
}

/** Members with the new data stop too: a reboot starts them, and the exchange expects a cluster in which none serves. */
export const stopOld: Rule = (request, now) => {
  if (membersAt(request, now, "begun").length === 0) return undefined;
  const running = everyone(request.spec).filter((member) => factsAbout(now, member).process !== "stopped");
  return { title: "stop the old members", steps: running.map(quickStop) };
};

/** The member list of the new cluster has none of the former members. */
export const retireOld: Rule = (request, now) => {
  const unlisted = request.spec.former.reduce((facts, { name }) => withMember(facts, name, { listed: "absent" }), now);
  return { title: "clean up the hosts of former members", steps: retire(request, unlisted)?.steps ?? [] };
};

/** Only after the check, since the way back does not enable these units again. */
export const disableLeftAlone: Rule = ({ spec }, now) => ({
  title: "disable the old members whose hosts cannot be cleaned up",
  steps: stopsOfLeftAlone(spec, spec.former, now),
});

/** After the stop: certificates of a new CA would cut running members off. */
export const installCertificates: Rule = (request, now) => ({
  title: "install certificates",
  steps: preparations(request, now).filter(({ kind }) => kind !== "install-unit"),
});

/** A certificate may be why the new members do not serve; etcd reads a corrected one at the next handshake. */
export const correctCertificates: Rule = (request, now) => {
  const started = membersAt(request, now, "checked").map(({ name }) => name);
  const steps = preparations(request, now).filter(({ kind }) => kind === "install-trust" || kind === "renew-trust");
  return { title: "correct the certificates", steps: steps.filter(({ member }) => started.includes(member)) };
};

export const exchangeEverywhere: Rule = (request, now) => {
  const { spec, version } = request;
  const { folders, fence } = restorationOf(request);
  const hidden = behindFence(spec);
  const { user, group } = spec.service;
  const steps = membersAt(request, now, "begun").map((member): Step => {
    const { name, paths } = member;
    const { arch, mount, data, adopted } = factsAbout(now, member);
    const { unit, owner } = fence
      ? desiredOf(hidden, memberNamed(hidden, name), version, arch)
      : forUncheckedStart(spec, member, version, arch);
    return {
      kind: "exchange-data",
      member: name,
      ...recordFile(request, member, "replaced"),
      folders: (folders[name] ?? []).map((folder) => ({ ...folder, owner: user, group })),
      unit: member.unit,
      file: { ...unit, ...owner, ...inPlaceOf(adopted) },
      state: paths.state,
      mount,
      hasData: data !== "absent",
      remove: [bootstrapPath(member), keptUnitPath(member), join(paths.state, "recovery.json")],
    };
  });
  return { title: `replace the old data with the restored data${fence ? ", and keep clients out" : ""}`, steps };
};
