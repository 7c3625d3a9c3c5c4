/** An edit of `paths.data`, `paths.wal` or `service.user`. Only `quorate up` carries it out. */
import { supervisorOf } from "../../../adapters/host/places/supervisors.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { layoutInFile } from "../../observe/data-layout.ts";
import { factsAbout, type Facts, type MemberFacts } from "../../observe/facts.ts";
import { lacksStartableData } from "../../observe/not-moved-yet.ts";
import { dataFolders, trustRoot } from "../../observe/question.ts";
import { inPlaceOf } from "../../steps/install-unit.ts";
import type { MoveData } from "../../steps/move-data.ts";
import type { Relocation } from "../../steps/relocation.ts";
import { desiredNext } from "../goal-version.ts";
import type { PlanRequest, Rule } from "../request.ts";

/** The members that do not run get their data in place together, before any of them starts. `roll` does the others. */
export const moveStoppedData: Rule = (request, now) => {
  const steps = request.spec.members.flatMap((member): MoveData[] => {
    const { process, data, move, adopted } = factsAbout(now, member);
    const relocation = relocationOf(request, now, member);
    if (relocation === undefined || process === "up") return [];
    const { unit, owner } = desiredNext(request, now, member);
    const file = { ...unit, ...owner, ...inPlaceOf(adopted) };
    const hasData = move !== undefined || data === "ours";
    return [{ kind: "move-data", member: member.name, unit: member.unit, file, relocation, hasData }];
  });
  return { title: "move the files of members that do not run", steps };
};

/** The operator has given the member's data up, and nothing in the directories of the cluster file would start it. */
export const beginsAnew = (
  { moveAside, replaceData = [] }: PlanRequest,
  { name }: MemberSpec,
  facts: MemberFacts,
): boolean => lacksStartableData(facts) && [...moveAside, ...replaceData].includes(name);

/** What is left of a move whose copy is given up, such as its WAL, would pass for the member's data. */
export const givesUpCopy = (request: PlanRequest, member: MemberSpec, facts: MemberFacts): boolean =>
  facts.move !== undefined && facts.data === "ours" && beginsAnew(request, member, facts);

/** What has to happen to the member's files before its next start; undefined when they are as the file says. */
export function relocationOf(request: PlanRequest, now: Facts, member: MemberSpec): Relocation | undefined {
  const { spec, goal, suffix } = request;
  const facts = factsAbout(now, member);
  const move = beginsAnew(request, member, facts) ? undefined : facts.move;
  if (goal !== "running" || facts.reachable !== "yes" || (move ?? facts.otherOwner) === undefined) return undefined;
  // Data that is not the member's gets no new owner, and a hazard has reported it.
  if (move === undefined && facts.data !== "ours" && facts.data !== "absent") return undefined;
  const to = layoutInFile(member);
  const { user: owner, group } = spec.service;
  const certificates = spec.tls === undefined ? undefined : trustRoot(spec, member);
  return {
    from: move?.from ?? to,
    to,
    kept: (move?.leaves ?? []).map(({ path, name }) => ({ path, to: name && `${name}.aside-${suffix}` })),
    unfinished: move?.unfinished,
    directories: dataFolders(member).map((path) => ({ path, mode: "0700", owner, group })),
    account: supervisorOf(spec).switchesUser
      ? { owner, group, certificates, isNew: facts.otherOwner !== undefined }
      : undefined,
  };
}
