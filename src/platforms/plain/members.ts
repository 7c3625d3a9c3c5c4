/** Changes of the member list with etcdctl, as etcd's guide to runtime reconfiguration has them. */
import { withBlank } from "../../base/errors/advice.ts";
import type { Command, Remedy, RemedyOf } from "../../base/errors/remedy.ts";
import { memberAt, membersAt, type Site, type SiteMember } from "../site.ts";
import { known, line, say, textOf, type Word } from "../words.ts";

/** etcdctl at the endpoint of another member. */
const elsewhere = ({ name }: SiteMember, ...args: readonly Word[]): Command => ({
  ...line("etcdctl", ...args),
  flags: "etcdctl",
  avoids: name,
});

export function removeMember(member: SiteMember): Remedy {
  const remove = elsewhere(member, "member", "remove", known(member.id, "ID"));
  if (remove.hasBlank !== true) return say`run ${remove}`;
  return say`run ${remove}, with the ID that ${elsewhere(member, "member", "list")} shows for ${member.name}`;
}

/** `recover --gone` refuses a member that runs, and lets one join again whose host it has. */
export function removeForGood(member: SiteMember, { access, canRepair }: Site): Remedy {
  const wouldRejoin = canRepair === true && member.dataDir !== undefined;
  if (access !== "connection" || member.servingUrl !== undefined || wouldRejoin) return removeMember(member);
  const remove = line("quorate", "recover", "--gone", known(member.id ?? member.etcdName, "ID"));
  return say`run ${{ ...remove, flags: "quorate" }}`;
}

export const promoteMember = (member: SiteMember): Remedy =>
  say`run ${elsewhere(member, "member", "promote", known(member.id, "ID"))}`;

export function setPeerUrls({ member: name, peerUrls, isAlone }: RemedyOf<"set-peer-urls">, site: Site): Remedy {
  const member = memberAt(site, name);
  const args = ["update", known(member.id, "ID"), "--peer-urls", known(peerUrls?.join(","), "NEW_URL")];
  const update = elsewhere(member, "member", ...args);
  if (isAlone !== true) return say`run ${update}`;
  if (member.servingUrl !== undefined) return say`run ${{ ...update, via: name, endpoint: member.servingUrl }}`;
  const local = member.settings?.["listen-client-urls"]?.split(",").find(isOnLoopback);
  const endpoint = known(local, "NEW_CLIENT_URL");
  const atItself: Command = { ...update, via: name, endpoint: textOf(endpoint) };
  return say`once ${name} serves, run ${typeof endpoint === "string" ? atItself : withBlank(atItself)} on its host`;
}

const isOnLoopback = (url: string): boolean => /^https?:\/\/(?:127\.[\d.]+|localhost|\[::1\]):\d+\/?$/.test(url);

export function leaveCluster({ member: name, id, isAlarmed }: RemedyOf<"replace-member">, site: Site): Remedy[] {
  const member = memberAt(site, name);
  const disarm = say`run ${elsewhere(member, "alarm", "disarm")}`;
  const isDescribed = member.etcdName !== undefined && member.peerUrls !== undefined;
  const note = say`note the name and the peer URL of ${name} in ${elsewhere(member, "member", "list")}`;
  return [
    ...(isDescribed ? [] : [note]),
    removeMember({ ...member, id: id ?? member.id }),
    ...(isAlarmed === true ? [disarm] : []),
  ];
}

export const replaceMember = (remedy: RemedyOf<"replace-member">, site: Site): Remedy[] => [
  ...leaveCluster(remedy, site),
  { kind: "stop", members: [remedy.member] },
  { kind: "set-data-aside", member: remedy.member },
  { kind: "add-member", member: remedy.member },
];

/** A learner does not count for the quorum, so a mistake in its settings costs none. */
export function addMember({ member: name, others }: RemedyOf<"add-member">, site: Site): Remedy[] {
  const member = memberAt(site, name);
  const listed = site.members.filter((one) => one.isListed === true && one.name !== name);
  const present = others === undefined ? listed : membersAt(site, others);
  const cluster = present.length === 0 ? undefined : initialCluster([...present, member]);
  const settings: Remedy =
    cluster === undefined
      ? {
          kind: "change-settings",
          members: [name],
          change: "set initial-cluster and its state as that has printed them",
        }
      : {
          kind: "set-flags",
          members: [name],
          flags: { "initial-cluster": cluster, "initial-cluster-state": "existing" },
        };
  const run = (...args: readonly Word[]): Command => ({ ...elsewhere(member, "member", ...args), via: others?.[0] });
  const urls = known(member.peerUrls?.join(","), "URL");
  // Learners came with 3.4.
  const asLearner = /^3\.[0-3]\./.test(member.version ?? "") ? [] : ["--learner"];
  const promote = say`run ${run("promote", { blank: "ID" })}, with its new ID; etcd may refuse this and the next change for 5 s`;
  return [
    say`run ${run("add", known(member.etcdName, "NAME"), ...asLearner, "--peer-urls", urls)}`,
    settings,
    { kind: "start", members: [name] },
    ...(asLearner.length > 0 ? [promote] : []),
  ];
}

/** @returns the value of --initial-cluster; undefined when a name or a URL is unknown */
export function initialCluster(members: readonly SiteMember[]): string | undefined {
  if (
    members.length === 0 ||
    members.some(({ etcdName, peerUrls }) => typeof known(etcdName, "") !== "string" || !peerUrls?.length)
  )
    return undefined;
  return members.flatMap(({ etcdName, peerUrls = [] }) => peerUrls.map((url) => `${etcdName}=${url}`)).join(",");
}

/** A flag that stays would throw the other members out again at the next start. */
export function recover(survivor: string | undefined, site: Site): Remedy[] {
  const name = survivor ?? "the member with the newest data";
  const members = [name];
  const inGeneral = say`keep the other members stopped; set the data of each aside, and add it as a new member`;
  return [
    { kind: "stop", members: [] },
    { kind: "copy-data", member: name },
    { kind: "set-flags", members, flags: { "force-new-cluster": "true" } },
    { kind: "start", members, isAwaited: true },
    { kind: "remove-flags", members, flags: ["force-new-cluster"] },
    { kind: "restart", members },
    ...(othersRejoin(survivor, site) ?? [inGeneral]),
  ];
}

/** The stopped members join the survivor, one after the other. @returns undefined when they are not known */
export function othersRejoin(survivor: string | undefined, { members }: Site): Remedy[] | undefined {
  // The member list has no name for one that was never started.
  const names = members.flatMap(({ name, isListed, etcdName }) => (isListed === true && etcdName ? name : []));
  if (survivor === undefined || !names.includes(survivor)) return undefined;
  const others = names.filter((name) => name !== survivor);
  return others.flatMap((member, index): Remedy[] => [
    { kind: "set-data-aside", member },
    { kind: "add-member", member, others: [survivor, ...others.slice(0, index)] },
  ]);
}
