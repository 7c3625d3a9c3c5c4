/** The second part of a restore: the old members stop, and the new data takes the place of theirs. */
import { join } from "node:path";
import { everyone, memberNamed } from "../../cluster-file/spec.js";
import { factsAbout, withMember } from "../../observe/facts.js";
import { bootstrapPath, keptUnitPath } from "../../observe/question.js";
import type { Step } from "../../steps/kinds.js";
import { desiredOf } from "../desired.js";
import type { Rule } from "../request.js";
import { membersAt, recordFile, restorationOf, specUntilChecked } from "../restoration.js";
import { retire } from "./remove-members.js";
import { preparations } from "./restore-stage.js";

export const beginRestore: Rule = (request, now) => ({
  title: "begin: from here on, the restore has to be finished",
  steps: membersAt(request, now, undefined).map((member) => ({
    ...{ kind: "note-restore", member: member.name, ...recordFile(request, member, "begun"), remove: [] },
    disable: request.spec.service.kind === "systemd" ? member.unit : undefined,
  })),
});

/**
 * The leader stops last, or it would wait for another member to take over. Members with the new data stop too: a reboot
 * starts them, and the exchange expects a cluster in which none serves.
 */
export const stopOld: Rule = (request, now) => {
  if (membersAt(request, now, "begun").length === 0) return undefined;
  const running = everyone(request.spec).filter((member) => factsAbout(now, member).process !== "stopped");
  const followers = running.filter((member) => !factsAbout(now, member).leader);
  const [title, next] = followers.length > 0 ? ["stop the old members", followers] : ["stop the old leader", running];
  return { title, steps: next.map(({ name, unit }) => ({ kind: "stop-member", member: name, unit })) };
};

/** The member list of the new cluster has none of the former members. */
export const retireOld: Rule = (request, now) => {
  const unlisted = request.spec.former.reduce((facts, { name }) => withMember(facts, name, { listed: "absent" }), now);
  const steps = (retire(request, unlisted)?.steps ?? []).map((step) => {
    if (step.kind !== "retire-member") return step;
    const moves = step.moves.map((move, index) => {
      const { path = "", aside = "" } = restorationOf(request).folders[step.member]?.[index] ?? {};
      // A mount point cannot be renamed, and a failure here would keep the new cluster from starting.
      return aside.includes("/member.aside-") ? { path: index === 0 ? join(path, "member") : path, to: aside } : move;
    });
    return { ...step, moves };
  });
  return { title: "clean up the hosts of former members", steps };
};

/** After the stop: certificates of a new CA would cut running members off. */
export const installCertificates: Rule = (request, now) => ({
  title: "install certificates",
  steps: preparations(request, now).filter(({ kind }) => kind !== "install-unit"),
});

export const exchangeEverywhere: Rule = (request, now) => {
  const spec = specUntilChecked(request);
  const { folders, fence } = restorationOf(request);
  const { user, group } = spec.service;
  const steps = membersAt(request, now, "begun").map((member): Step => {
    const { name, paths } = member;
    const { arch, mount, data, adopted } = factsAbout(now, member);
    const { unit, owner } = desiredOf(spec, memberNamed(spec, name), request.version, arch);
    return {
      ...{ kind: "exchange-data", member: name, ...recordFile(request, member, "replaced") },
      folders: (folders[name] ?? []).map((folder) => ({ ...folder, owner: user, group })),
      ...{ unit: member.unit, file: { ...unit, ...owner, dropIns: adopted?.dropIns } },
      ...{ state: paths.state, mount, hasData: data !== "absent" },
      remove: [bootstrapPath(member), keptUnitPath(member), join(paths.state, "recovery.json")],
    };
  });
  return { title: `exchange the data${fence ? ", and fence the members" : ""}`, steps };
};
