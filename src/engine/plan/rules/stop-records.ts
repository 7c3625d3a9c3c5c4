/** Writes and removes the records of `quorate stop MEMBER` on the hosts. */
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { isLive } from "../../observe/quorum.ts";
import { stopsPath } from "../../observe/stop-record.ts";
import type { ForgetStops } from "../../steps/forget-stops.ts";
import type { NoteStop } from "../../steps/note-stop.ts";
import { stateOwnerOf } from "../desired.ts";
import type { Rule } from "../request.ts";

const reached = (members: readonly MemberSpec[], now: Facts): MemberSpec[] =>
  members.filter((member) => factsAbout(now, member).reachable === "yes");

/** A record that is there already may be of an earlier stop, so each run writes it anew. */
export const noteStopFirst: Rule = ({ spec, only: [stopped] = [] }, now) => {
  if (stopped === undefined) return undefined;
  const { serving, process } = factsAbout(now, { name: stopped });
  const hosts = reached(spec.members, now);
  const isOnAll = hosts.every((member) => factsAbout(now, member).stopsNoted?.includes(stopped) === true);
  if (isOnAll && now.found?.stopNoted === true) return undefined;
  const steps = hosts.map((member): NoteStop => ({
    kind: "note-stop",
    member: member.name,
    path: stopsPath(member),
    ...stateOwnerOf(spec),
    stopped,
    hosts: hosts.map(({ name }) => name),
    mayRestart: serving !== "yes" && process !== "stopped",
  }));
  return { title: `mark ${stopped} as stopped on purpose; self-healing will not start it`, steps };
};

/** The record of a member that is still down stays, such as while its host is off. */
export const forgetEndedStops: Rule = ({ spec }, now) => {
  const hasEnded = (name: string): boolean => {
    const member = now.members[name];
    return member === undefined || member.listed === "absent" || isLive(member);
  };
  const steps = reached(spec.members, now).flatMap((member): ForgetStops[] => {
    const stopped = factsAbout(now, member).stopsNoted?.filter(hasEnded) ?? [];
    if (stopped.length === 0) return [];
    return [{ kind: "forget-stops", member: member.name, path: stopsPath(member), ...stateOwnerOf(spec), stopped }];
  });
  return { title: "record that the members are no longer stopped on purpose", steps };
};
