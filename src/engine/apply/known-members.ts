/** Records the members and their hosts, so that quorate still finds members that the cluster file no longer names. */
import { equal, type Facts } from "../observe/facts.ts";
import { freshest, readListing } from "../observe/member-list.ts";
import type { Observation } from "../observe/observation.ts";
import type { Plan } from "../plan/plan.ts";
import { hasRemains } from "../plan/rules/remove-members.ts";
import { joinPlaces } from "../../cluster-file/former-members.ts";
import { plainRecords } from "../../cluster-file/plaintext.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { kindOf } from "../steps/kinds.ts";
import type { World } from "../../world/world.ts";

/** Called before the first step, so that a killed run leaves no unrecorded member. */
export async function recordKnownMembers(world: World, spec: Spec, plan: Plan): Promise<void> {
  const hasMoved = ({ peer }: MemberSpec): boolean => movedFrom(plan).includes(peer.url);
  const known = joinPlaces(await world.ledger.places(), await world.ledger.knownMembers());
  await world.ledger.recordPlaces(
    joinPlaces(
      known.filter((place) => !hasMoved(place)),
      spec.members,
    ),
  );
  await record(world, spec, plan.before, hasMoved);
}

/** Remembers members whose hosts are unknown: once the others have stopped, nobody lists them any more. */
export async function recordUnexpectedMembers(world: World, spec: Spec, observation: Observation): Promise<void> {
  const { known, unexpectedMembers } = readListing(spec, observation);
  const isRecorded = (await world.ledger.unexpectedMembers()).length > 0;
  if (known && (isRecorded || unexpectedMembers.size > 0))
    await world.ledger.recordUnexpectedMembers([...unexpectedMembers.values()]);
}

/** Once all members have stopped, only this record shows whose data lies on which host. */
export async function recordMemberList({ ledger }: World, observation: Observation): Promise<void> {
  const listing = freshest(observation);
  const formed = await ledger.formed();
  if (listing === undefined || formed?.clusterId !== listing.clusterId || equal(formed.members, listing.members))
    return;
  await ledger.recordFormed({ ...formed, members: listing.members });
}

/** Called after a successful run. The next run uses the recorded version when no member reports one. */
export async function recordReached(world: World, spec: Spec, plan: Plan, reached: Facts): Promise<void> {
  const isPast = ({ name, peer }: MemberSpec): boolean =>
    movedFrom(plan).includes(peer.url) || plan.after.found?.forgotten?.includes(name) === true;
  const members = spec.members.map((member) => ({ ...member, earlierUrls: undefined, earlierLinks: undefined }));
  await record(world, { ...spec, members }, reached, isPast);
  const versions = new Set(spec.members.map(({ name }) => reached.members[name]?.version ?? ""));
  const [version = ""] = [...versions];
  const formed = await world.ledger.formed();
  if (formed === undefined || versions.size !== 1 || version === "" || formed.version === version) return;
  await world.ledger.recordFormed({ ...formed, version });
}

async function record(world: World, spec: Spec, now: Facts, isPast: (member: MemberSpec) => boolean): Promise<void> {
  const plain = plainRecords(spec, await world.ledger.knownMembers(), (name) => isSecure(now, name));
  await world.ledger.recordKnownMembers([
    ...spec.members,
    ...present(spec, now).filter((member) => !isPast(member)),
    ...plain,
  ]);
}

/** Peer URLs that members have left together with their data, so that nothing remains there. */
const movedFrom = ({ stages }: Plan): readonly string[] =>
  stages.flatMap(({ steps }) => steps.flatMap((step) => kindOf(step).vacates?.(step) ?? []));

const isSecure = (now: Facts, name: string): boolean =>
  now.members[name]?.listedPeerUrl.startsWith("https://") ?? false;

/** Former members that etcd may still list, or that left something on their hosts. */
const present = (spec: Spec, facts: Facts): readonly MemberSpec[] =>
  spec.former.filter(({ name }) => {
    const member = facts.members[name];
    return member !== undefined && (member.listed !== "absent" || hasRemains(member));
  });
