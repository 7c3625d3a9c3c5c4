/** What could not be verified of a cluster that is broken, and what was used in its place. Pure. */
import { adviceWord } from "../../base/errors/advice.ts";
import type { Problem } from "../../engine/plan/plan.ts";
import { dataFolderOf, nameOf, type InspectedMember, type MemberList } from "../connect/discovery/discovered-member.ts";
import { findEntry, listedName, unread } from "./member-list.ts";

const warning = (member: string | undefined, message: string, next?: string): Problem => ({
  code: "E_ADOPT_UNVERIFIED",
  member,
  message,
  severity: "warn",
  ...(next !== undefined && { next }),
});

/** Empty for a cluster in which every member answers and knows a leader. */
export function unverified(members: readonly InspectedMember[]): Problem[] {
  const [first] = members;
  if (first === undefined) return [];
  const gone = unread(first.listing, members).map(listedName);
  return [
    ...members.flatMap(ofMember),
    ...gone.map((name) =>
      warning(
        name,
        `its host was not read: its addresses are from the member list, and its user, paths and unit are those of ${nameOf(first)}`,
        `correct them in the cluster file if they differ; a recovery may need --gone ${adviceWord(name)} too`,
      ),
    ),
    ...ofCluster(members, first.listing),
  ];
}

function ofMember(member: InspectedMember): Problem[] {
  const { silence, process, flags, data, listing, isOwnVersion, version } = member;
  if (silence === undefined) return [];
  const folder = dataFolderOf(flags) ?? "its data directory";
  const isEmpty = data.kind === "absent" || data.kind === "empty";
  const findings = [
    silence,
    process === undefined &&
      `its settings are those in its ${member.node === undefined ? "unit" : "manifest"}, and it may have run with others`,
    `version ${version} is that of ${isOwnVersion ? `its ${member.node === undefined ? "binary" : "image"}` : "the other members"}`,
    isEmpty && `nothing is in ${folder}`,
    !isEmpty &&
      (data.kind === "member" ? "its data was not checked" : `${folder} has no write-ahead log that can be read`),
    findEntry(listing, member) === undefined && "it is not on the member list, so quorate would add it",
  ];
  const next = isEmpty ? "if a disk is only not mounted there, mount it before you adopt the cluster" : undefined;
  return [warning(nameOf(member), findings.filter((one) => one !== false).join("; "), next)];
}

function ofCluster(members: readonly InspectedMember[], { source, of }: MemberList): Problem[] {
  const hasLeader = members.some(({ status }) => status !== undefined && status.leaderId !== "0");
  const list = {
    api: `no member knows a leader: the member list is the last that ${of} knows, and may be out of date`,
    disk: `no member answers: the member list is from the disk of ${of}, and may be out of date`,
    flags:
      "no member answers, and no disk has a member list: the members are the named hosts and those in --initial-cluster, which does not show later changes",
  }[source];
  const findings = [
    ...(hasLeader ? [] : [list]),
    ...(members.some(({ alarms }) => alarms !== undefined) ? [] : ["alarms could not be read"]),
  ];
  return findings.length === 0 ? [] : [warning(undefined, findings.join("; "))];
}
