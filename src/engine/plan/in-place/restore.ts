/** A restore in the order that Kubernetes documents: all API servers stop, all members are restored, then all start. */
import { factsAbout } from "../../observe/facts.ts";
import type { Step } from "../../steps/kinds.ts";
import type { Rule } from "../request.ts";
import { unlessChecked, membersAt, restorationOf } from "../restoration.ts";
import { beginRestore, exchangeEverywhere, stopOld } from "../rules/restore-exchange.ts";
import { checkOpen, endRestore, noteChecked } from "../rules/restore-open.ts";
import { desiredNext } from "../goal-version.ts";
import { stageEverywhere } from "../rules/restore-stage.ts";
import { noteUndoing, returnEverywhere, stopRestored } from "../rules/restore-undo.ts";
import {
  awaitApiServers,
  bringBack,
  isStopped,
  startControlPlanes,
  stopControlPlanes,
} from "../kubeadm/control-plane.ts";
import { prepareNodes, registerNodes } from "../kubeadm/new-nodes.ts";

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
  stageEverywhere,
  beginRestore,
  stopEveryControlPlane,
  stopOld,
  exchangeEverywhere,
].map(unlessChecked);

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
