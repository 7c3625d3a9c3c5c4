import { factsAbout, type Facts, type MemberFacts } from "../../observe/facts.ts";
import { isWithin, walOf } from "../../observe/data-layout.ts";
import { currentLink, dataFolders, releasePath } from "../../observe/question.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { inPlaceOf } from "../../steps/install-unit.ts";
import type { Step } from "../../steps/kinds.ts";
import type { Relocation } from "../../steps/relocation.ts";
import type { OwnedPath } from "../../../adapters/host/host.ts";
import type { Desired } from "../desired.ts";
import { digestOf } from "../../../base/files/digest.ts";
import type { Rule, PlanRequest } from "../request.ts";
import { desiredNext } from "../goal-version.ts";
import { relocationOf } from "./move-data.ts";
import { isBehind } from "./roll.ts";
import { sharedFileSteps } from "./shared-files.ts";
import { caSteps, trustSteps } from "./trust.ts";

/**
 * New files are installed on all hosts in parallel, since they do not affect a running member. The unit of a member
 * that is to be restarted is installed by its restart.
 */
export const prepare: Rule = (request, now) => {
  const steps = request.spec.members.flatMap((member) => {
    const facts = factsAbout(now, member);
    return facts.reachable === "yes" ? prepareMember(request, now, member, facts) : [];
  });
  return { title: "prepare the hosts", steps };
};

function prepareMember(request: PlanRequest, now: Facts, member: MemberSpec, facts: MemberFacts): Step[] {
  const { spec } = request;
  const desired = desiredNext(request, now, member);
  const { version } = desired;
  if (isAsAdopted(facts, desired) && !joinsAnew(facts) && !isBehind(request, now, member))
    // A rotation that was undone before its restart has left the other CA in a set that it does not use yet.
    return facts.trustedCas === undefined ? [] : caSteps(spec, member, facts);
  const steps: Step[] = [];
  const relocation = relocationOf(request, now, member);
  const directories = desired.directories.filter((directory) => !waitsForStop(directory, member, facts, relocation));
  if (facts.user !== "yes" || directories.some((directory) => isAmiss(directory, member, facts))) {
    const { user, group } = spec.service;
    steps.push({
      kind: "prepare-host",
      member: member.name,
      user,
      newUser: facts.user !== "yes",
      group,
      home: member.paths.data,
      directories,
    });
  }
  if (facts.releases[version] !== "sealed") {
    const path = releasePath(member, version);
    steps.push({
      kind: "install-release",
      member: member.name,
      version,
      arch: facts.arch,
      path,
      current: currentLink(member),
      ...desired.owner,
    });
  }
  steps.push(...trustSteps(spec, member, facts), ...sharedFileSteps(request, member, facts, version));
  // The unit is all that says where the data is, so the step that moves the data replaces it.
  const getsUnitLater = isBehind(request, now, member) || (relocation !== undefined && facts.process !== "up");
  if (!getsUnitLater && (facts.unit !== digestOf(desired.unit.text) || facts.enabled !== "yes")) {
    steps.push({
      kind: "install-unit",
      member: member.name,
      unit: member.unit,
      ...desired.unit,
      ...desired.owner,
      ...inPlaceOf(facts.adopted),
    });
  }
  return steps;
}

/** A directory with data keeps its owner while the old user needs it. An interrupted move is settled first, too. */
function waitsForStop(
  { path, owner }: OwnedPath,
  member: MemberSpec,
  { otherOwner }: MemberFacts,
  relocation: Relocation | undefined,
): boolean {
  if (relocation === undefined || !dataFolders(member).includes(path)) return false;
  if (relocation.unfinished !== undefined) return true;
  const isInUse = [relocation.from.data, walOf(relocation.from)].some((used) => isWithin(used, path));
  return isInUse && otherOwner !== undefined && otherOwner.owner !== owner;
}

/** An adopted member stays as it is until the file asks for something else or its unit changes. */
const isAsAdopted = ({ adopted, unit }: MemberFacts, desired: Desired): boolean =>
  adopted !== undefined && adopted.config === desired.config && adopted.unit === unit;

/** The unit that an adopted member was built with would not let it join as a new member. */
const joinsAnew = ({ process, data, listed }: MemberFacts): boolean =>
  process !== "up" && data === "absent" && (listed === "absent" || listed === "unstarted");

/** Whether a folder has to be created or corrected. quorate's own folder may be absent: taking the lock creates it. */
function isAmiss(
  { path, mode, owner, group }: OwnedPath,
  { paths }: MemberSpec,
  { directories }: MemberFacts,
): boolean {
  const now = directories[path];
  return now === undefined ? path !== paths.state : now !== `${mode} ${owner}:${group}`;
}
