/** A restore in the order that Kubernetes documents: all API servers stop, all members are restored, then all start. */
import { factsAbout } from "../../observe/facts.js";
import { stagedPath } from "../../observe/restore-record.js";
import type { Step } from "../../steps/kinds.js";
import { stateOwnerOf } from "../desired.js";
import type { Rule } from "../request.js";
import { isChecked, membersAt, restorationOf } from "../restoration.js";
import { beginRestore, exchangeEverywhere, stopOld } from "../rules/restore-exchange.js";
import { checkOpen, endRestore, noteChecked } from "../rules/restore-open.js";
import { desiredNext } from "../goal-version.js";
import { noteUndoing, returnEverywhere, stopRestored } from "../rules/restore-undo.js";
import {
  awaitApiServers,
  bringBack,
  isStopped,
  startControlPlanes,
  stopControlPlanes,
} from "../kubeadm/control-plane.js";
import { prepareNodes, registerNodes } from "../kubeadm/new-nodes.js";

const sendEverywhere: Rule = (request, now) => {
  const { record, snapshot, folders } = restorationOf(request);
  const { user: owner, group } = request.spec.service;
  const steps = membersAt(request, now, undefined).flatMap((member): Step[] => {
    const files = snapshot?.made?.[member.name];
    if (files === undefined || factsAbout(now, member).staged === record.token) return [];
    const staged = (folders[member.name] ?? []).map((folder) => folder.staged);
    const note = { path: stagedPath(member), mode: "0644", text: record.token, ...stateOwnerOf(request.spec) };
    return [{ kind: "send-data", member: member.name, files, staged, note, owner, group }];
  });
  return { title: "put the restored data on every node, beside the old data", steps };
};

const stopEveryControlPlane: Rule = (request, now) =>
  membersAt(request, now, "begun").length === 0 ? undefined : stopControlPlanes(request.spec.members, now);

/** Together, since none serves before a quorum runs. */
const startMembers: Rule = (request, now) => ({
  title: "start the members",
  steps: membersAt(request, now, "checked")
    .filter((member) => factsAbout(now, member).process !== "up" && factsAbout(now, member).data === "ours")
    .map((member): Step => {
      const { config, version } = desiredNext(request, now, member);
      return { kind: "start-member", member: member.name, unit: member.unit, config, version, bootstrap: undefined };
    }),
});

/** Before the restore is recorded as done, so that no interruption leaves a control plane stopped. */
const startEveryControlPlane: Rule = (request, now) =>
  startControlPlanes(membersAt(request, now, "checked").filter((member) => isStopped(now, member)));

const untilChecked = [
  prepareNodes,
  sendEverywhere,
  beginRestore,
  stopEveryControlPlane,
  stopOld,
  exchangeEverywhere,
].map(
  (rule): Rule =>
    (request, now) =>
      isChecked(request, now) ? undefined : rule(request, now),
);

export const restoreRules: readonly Rule[] = [
  ...untilChecked,
  noteChecked,
  startMembers,
  checkOpen,
  startEveryControlPlane,
  endRestore,
  awaitApiServers,
  registerNodes,
];

/** An API server whose member did not serve before the restore will not be ready after the undoing either. */
const awaitFormerApiServers: Rule = (request, now) =>
  bringBack(
    request.spec.members.filter(({ name }) => restorationOf(request).undoing?.[name]?.served === true),
    now,
  );

export const undoRules: readonly Rule[] = [noteUndoing, stopRestored, returnEverywhere, awaitFormerApiServers];
