/** The second part of a recovery, and the cases in which members only have to be started or stopped. */
import { everyone, type MemberSpec } from "../../../cluster-file/spec.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { isFenced } from "../../observe/recovery-record.ts";
import type { Step } from "../../steps/kinds.ts";
import { noting, reachable, type RecoveryRule } from "../recovery.ts";
import type { PlanRequest, Rule } from "../request.ts";
import { keptOnDisk } from "./move-foreign-data.ts";
import { disabling } from "./recover-alone.ts";
import { runAs } from "./restore-open.ts";
import { crampedLast } from "./start.ts";
import { prepare } from "./prepare.ts";

/** Only after the cluster of one is checked, so that another survivor can be chosen until then. */
export const setOthersAside: Rule = (request, now) => {
  const others = reachable(request.spec.members, now).filter((member) => {
    const { listed, data } = factsAbout(now, member);
    return listed === "absent" && data !== "absent";
  });
  const stops = disabling(request, now, others);
  if (stops.length > 0) return { title: "stop the other members", steps: stops };
  const steps = others.map((member): Step => ({
    kind: "move-aside",
    member: member.name,
    moves: keptOnDisk(member, now, `aside-${request.suffix}`),
  }));
  return { title: "keep the data of the other members under another name", steps };
};

const joined = ({ spec }: PlanRequest, now: Facts): MemberSpec[] =>
  reachable(spec.members, now).filter((member) => factsAbout(now, member).listed !== "absent");

export const compareJoined: Rule = (request, now) => {
  const members = joined(request, now).map(({ name }) => name);
  if (now.found?.sameData === true) return undefined;
  return { title: "compare the members' data", steps: [{ kind: "compare-data", member: members[0] ?? "", members }] };
};

export const unfence: RecoveryRule = (request, now, record) =>
  isFenced(record) ? runAs(request.spec, request, now, joined(request, now), "open the members to clients") : undefined;

const named = ({ spec, diagnosis }: PlanRequest, which: "stopped" | "old-members"): MemberSpec[] =>
  everyone(spec).filter(({ name }) => diagnosis?.case === which && diagnosis.members.includes(name));

export const stopOldMembers: Rule = (request, now) => ({
  title: "stop the members from before the recovery",
  steps: disabling(request, now, named(request, "old-members")),
});

/** It acknowledges entries in the name of the data's owner, which panics as soon as there is a leader. */
export const stopOnMisplacedData: Rule = (request, now) => {
  if (request.diagnosis?.case !== "stopped") return undefined;
  const misplaced = request.spec.members.filter((member) => factsAbout(now, member).dataOf !== undefined);
  const running = misplaced.filter((member) => factsAbout(now, member).process !== "stopped");
  return {
    title: "stop each member that uses the data directory of another member",
    steps: disabling(request, now, running),
  };
};

/** With the units that they have, so that a fenced member stays fenced. */
export const startStopped: Rule = (request, now) => ({
  title: "start a stopped member",
  steps: crampedLast(now, named(request, "stopped"))
    .filter((member) => factsAbout(now, member).peer !== "yes" && factsAbout(now, member).isLeftAlone !== true)
    .slice(0, 1)
    .map(({ name, unit }) => {
      const { config = "", version = request.version } = request.diagnosis?.units?.[name] ?? {};
      return { kind: "start-member", member: name, unit, config, version, bootstrap: undefined };
    }),
});

/** The run that began the recovery may have disabled the units, so that a reboot would leave their members stopped. */
export const enableAgain: Rule = (request, now) =>
  request.diagnosis?.withdrawn && {
    title: "let the members start at boot again",
    steps: prepare(request, now)?.steps.filter(({ kind }) => kind === "install-unit") ?? [],
  };

export const withdraw: Rule = ({ spec, diagnosis }, now) => {
  const record = diagnosis?.withdrawn;
  if (record === undefined || now.recovery?.phase !== "begun" || now.recovery.serial !== record.serial)
    return undefined;
  const steps = reachable(spec.members, now).map((member) => noting(spec, member, record));
  return { title: "cancel the unfinished recovery", steps };
};
