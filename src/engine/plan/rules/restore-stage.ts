/** The first part of a restore: every host gets the new data, while the old cluster is left alone. */
import { memberNamed } from "../../../cluster-file/spec.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { dataFolders } from "../../observe/question.ts";
import { stagedPath } from "../../observe/restore-record.ts";
import type { Step } from "../../steps/kinds.ts";
import type { PrepareHost } from "../../steps/prepare-host.ts";
import { stateOwnerOf } from "../desired.ts";
import type { PlanRequest, Rule } from "../request.ts";
import { membersAt, restorationOf } from "../restoration.ts";
import { prepare } from "./prepare.ts";
import { quorumOf } from "../../observe/quorum.ts";

/** What `up` would install for new members: there is no upgrade path from the version that the old ones run. */
export function preparations(request: PlanRequest, now: Facts): readonly Step[] {
  const asNew = Object.entries(now.members).map(
    ([name, facts]) => [name, { ...facts, version: "", adopted: undefined }] as const,
  );
  return prepare(request, { ...now, members: Object.fromEntries(asNew) })?.steps ?? [];
}

export const installTools: Rule = (request, now) => ({
  title: "prepare the hosts",
  steps: preparations(request, now).flatMap((step) => {
    if (step.kind === "prepare-host") return sparingOldData(step, request, now);
    return step.kind === "install-release" ? [step] : [];
  }),
});

/** The data folders of a running member get another owner only after it has stopped. */
function sparingOldData(step: PrepareHost, { spec }: PlanRequest, now: Facts): Step[] {
  const member = memberNamed(spec, step.member);
  const { process, directories: present } = factsAbout(now, member);
  if (process !== "up") return [step];
  const directories = step.directories.filter(({ path }) => !dataFolders(member).includes(path));
  const isAmiss = directories.some(({ path, mode, owner, group }) => present[path] !== `${mode} ${owner}:${group}`);
  return step.newUser || isAmiss ? [{ ...step, directories }] : [];
}

/** Members that run and do not answer this machine may serve others. */
function isDown({ members }: Facts): boolean {
  const all = Object.values(members);
  const mayServe = all.filter(({ process }) => process !== "stopped" && process !== "failed");
  return !all.some(({ leader }) => leader) && mayServe.length < quorumOf(all.length);
}

export const stageEverywhere: Rule = (request, now) => {
  const { record, snapshot, folders, isSound, fence } = restorationOf(request);
  const trial = isSound === true && !fence && isDown(now) && ({ startIsTrial: true } as const);
  const { user: owner, group } = request.spec.service;
  const steps = membersAt(request, now, undefined).flatMap((member): Step[] => {
    const files = snapshot?.made?.[member.name];
    if (files === undefined || factsAbout(now, member).staged === record.token) return [];
    const staged = (folders[member.name] ?? []).map((folder) => folder.staged);
    const note = { path: stagedPath(member), mode: "0644", text: record.token, ...stateOwnerOf(request.spec) };
    return [{ kind: "send-data", member: member.name, files, staged, note, owner, group, ...trial }];
  });
  return { title: "put the restored data on every host, beside the old data", steps };
};
