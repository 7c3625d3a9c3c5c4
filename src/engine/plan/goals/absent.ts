import { quote } from "../../../adapters/host/quote.ts";
import { onSameMachine } from "../../../cluster-file/former-members.ts";
import { everyone, everyPlace, type MemberSpec, type Spec } from "../../../cluster-file/spec.ts";
import { isWithin } from "../../observe/data-layout.ts";
import type { MemberFacts } from "../../observe/facts.ts";
import { otherUsers, supersededDropIns } from "../../observe/leftovers.ts";
import { readMarker } from "../../observe/member-marker.ts";
import { reachableHost } from "../../observe/observation.ts";
import { currentLink, dataFolders, releasePath, trustRoot } from "../../observe/question.ts";
import type { RemoveFiles } from "../../steps/remove-files.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { unexpectedMemberHazards } from "../hazards/membership.ts";
import { occupiedHazards, unitHazards } from "../hazards/places.ts";
import { reachEveryPlace } from "../hazards/reach.ts";
import type { Rule } from "../request.ts";
import { stopAll } from "../rules/stop.ts";
import type { GoalKind } from "./goal.ts";

const removeEverything: Rule = ({ spec, version }, now) => {
  const members = everyone(spec).flatMap((member): RemoveFiles[] => {
    const facts = now.members[member.name];
    if (facts?.reachable !== "yes" || facts.occupied === true || !leftovers(spec, member, facts)) return [];
    // An interrupted run may have left the desired version without a manifest, so that it is not listed.
    const releases = isShared(facts) ? [] : [...new Set([...Object.keys(facts.releases), version])];
    const { unit, state } = member.paths;
    const data = dataFolders(member);
    const paths = [unit, ...data, trustRoot(spec, member), ...binaries(member, releases), state];
    const { name, unit: service } = member;
    const { links, setAside: dropIns } = facts;
    return [{ kind: "remove-files", member: name, unit: service, data, paths, releases, links, dropIns }];
  });
  const places = (spec.places ?? []).flatMap((place): RemoveFiles[] => {
    const facts = now.members[place.name];
    if (facts?.reachable !== "yes") return [];
    const here = everyone(spec).filter((member) => onSameMachine(member, place));
    // The steps of members on the same machine remove the paths that these members use.
    const used = here.flatMap((member) => [...dataFolders(member), trustRoot(spec, member), member.paths.state]);
    const isShared = here.some(({ paths }) => paths.binaries === place.paths.binaries);
    const releases = isShared ? [] : Object.keys(facts.releases);
    const folders = Object.keys(facts.directories).filter((path) => !used.includes(path));
    const paths = [...folders, ...binaries(place, releases)];
    const data = dataFolders(place);
    const linked = here.flatMap((member) => Object.values(member.paths.links ?? {}));
    const own = Object.entries(facts.links ?? {}).filter(([path]) => !linked.includes(path));
    const links = own.length === 0 ? undefined : Object.fromEntries(own);
    return paths.length === 0 && links === undefined
      ? []
      : [{ kind: "remove-files", member: place.name, unit: undefined, data, paths, releases, links }];
  });
  return { title: "remove the members with their units and data", steps: [...members, ...places] };
};

const binaries = (member: MemberSpec, releases: readonly string[]): string[] =>
  releases.length === 0 ? [] : [currentLink(member), ...releases.map((release) => releasePath(member, release))];

const isShared = ({ sharedWith = [] }: MemberFacts): boolean => sharedWith.length > 0;

/** Whether anything is left to remove. quorate's own folder does not count: taking the lock creates it. */
function leftovers(spec: Spec, member: MemberSpec, facts: MemberFacts): boolean {
  const folders = [...dataFolders(member), trustRoot(spec, member)];
  const kept =
    facts.links !== undefined ||
    folders.some((path) => facts.directories[path] !== undefined) ||
    (!isShared(facts) && Object.keys(facts.releases).length > 0);
  return kept || facts.unit !== "absent" || facts.data !== "absent" || facts.trust !== "none" || facts.marker === "yes";
}

/** Whether the path goes with a data directory that the plan removes from the member's machine. */
const goesWithData = ({ spec, facts }: Sight, member: MemberSpec, path: string): boolean =>
  everyPlace(spec)
    .filter((place) => onSameMachine(place, member))
    .some((place) =>
      dataFolders(place).some(
        (one) =>
          isWithin(path, one) &&
          !path.startsWith(`${one}/member.aside-`) &&
          facts.members[place.name]?.directories[one] !== undefined,
      ),
    );

export interface KeptFiles {
  readonly member: string;
  readonly paths: readonly string[];
  readonly message: string;
  readonly next: string;
}

type Sight = Pick<HazardContext, "spec" | "observation" | "facts">;

const keptHazards: HazardCheck = (context) =>
  keptOnHosts(context).map(({ member, paths, message, next }) => ({
    code: "E_KEPT",
    member,
    message,
    severity: "warn",
    limits: true,
    found: paths.join(", "),
    next,
  }));

/** What remains on the hosts when a cluster is destroyed: data that was moved aside, and binaries that others use. */
export function keptOnHosts(context: Sight): KeptFiles[] {
  const { spec, observation } = context;
  // Two places on one machine may have the same folders.
  const reported = new Set<string>();
  const named = new Set<string>();
  return everyPlace(spec).flatMap((member) => {
    const host = reachableHost(observation, member.name);
    if (host === undefined) return [];
    const kept = (paths: readonly string[], message: string, next: string): KeptFiles[] =>
      paths.length === 0 || reported.size === reported.add([host.machineId, ...paths].join("\n")).size
        ? []
        : [{ member: member.name, paths, message, next }];
    // Drop-ins are put back when the unit is removed.
    const aside = host.moved.filter((path) => !path.startsWith(`${member.paths.unit}.d/`));
    const old = [...aside, ...(readMarker(host.marker)?.outdated ?? [])];
    const keyOf = (path: string): string => `${host.machineId || member.address}\n${path}`;
    const moved = old.filter((path) => !named.has(keyOf(path)) && !goesWithData(context, member, path));
    for (const path of moved) named.add(keyOf(path));
    const users = otherUsers(spec, observation, member);
    return [
      ...kept(
        moved,
        `data that was moved aside on the host of ${member.name} is kept`,
        `when it is no longer needed, run on that host: rm -r -- ${moved.map(quote).join(" ")}`,
      ),
      ...kept(
        supersededDropIns(host),
        `drop-ins of the adopted unit on the host of ${member.name} stay aside, since newer ones have their names`,
        "compare each with the newer one, and keep the one that you need",
      ),
      ...kept(
        users.length === 0 ? [] : Object.keys(host.releases).sort(),
        `binaries on the host of ${member.name} are kept: ${users.join(", ")} uses ${member.paths.binaries}`,
        "remove them when nothing starts from that directory any more",
      ),
    ];
  });
}

/** Nothing of the cluster is left. */
export const absent: GoalKind<"absent"> = {
  goal: "absent",
  rules: [stopAll, removeEverything],
  hazards: [unitHazards, occupiedHazards, reachEveryPlace, unexpectedMemberHazards, keptHazards],
  nothingToDo: (cluster, but) => `Nothing to do: nothing of ${cluster} is left${but}.`,
  stopsMembers: true,
  clearsHosts: true,
};
