/**
 * Lets a member join whose settings cannot be changed. etcd ignores its bootstrap flags once it has a write-ahead log.
 * So it gets an empty one with the IDs of its new entry, as etcd itself writes before it has heard from the leader.
 */
import { posix } from "node:path";
import { ifEtcdFails, type Member } from "../../adapters/etcd/cluster.ts";
import { firstSegment, segmentFrames } from "../../adapters/etcd/wal/write-log.ts";
import type { HostAction } from "../../adapters/host/host.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { sha256Of } from "../../base/files/digest.ts";
import { memberNamed, type MemberSpec, type Spec } from "../../cluster-file/spec.ts";
import type { Joining, SalvagedFile } from "../../data/salvage/order.ts";
import { misleadingContainers, hasUnadvertisedPeers } from "../observe/advertised-peers.ts";
import { restoreFolders } from "../observe/restore-folders.ts";
import { withEmptyEntries } from "./empty-entries.ts";
import { ownersProgramOf, startOnce } from "./first-start.ts";
import { receiving } from "./new-data.ts";
import type { StepContext } from "./step.ts";

const deadline = 5_000;

interface NewEntry extends Joining {
  /** The member whose list that is. */
  readonly source: Member;
}

/** An empty WAL would not do: the member's script looks for a database, or it has no other way to find the leader. */
export function joinsOnSnapshot(spec: Spec, hostOf: StepContext["hostOf"], name: string): boolean {
  if (misleadingContainers(spec, name).length > 0 || spec.startScripts?.[name]?.needsDatabase === true) return true;
  return hasUnadvertisedPeers(spec, hostOf, name) && ownersProgramOf(spec, memberNamed(spec, name)) === undefined;
}

/** Gives the member its first data, so that a start with its owner's settings joins. */
export async function giveFirstLog(name: string, context: StepContext): Promise<void> {
  const { spec, world, hostOf } = context;
  const member = memberNamed(spec, name);
  const entry = await newEntryOf(name, context);
  if (world.withJoiningData !== undefined && joinsOnSnapshot(spec, hostOf, name))
    return world.withJoiningData(entry.source, entry, (files) =>
      world.host(name).act(exchangeActions(member, { files }, context)),
    );
  const program = hasUnadvertisedPeers(spec, hostOf, name) ? ownersProgramOf(spec, member) : undefined;
  await world.host(name).act(exchangeActions(member, program === undefined ? { entry } : {}, context));
  if (program !== undefined)
    await withEmptyEntries(entry.source, world.clock, startOnce(member, program, entry.listed, context));
}

/**
 * The log arrives whole or not at all, and whatever a start has left in its place is kept beside it.
 * @param content an entry for an empty log, or files; with neither, the directories are left empty
 */
function exchangeActions(
  member: MemberSpec,
  content: { readonly entry?: NewEntry; readonly files?: readonly SalvagedFile[] },
  { spec, world, hostOf }: StepContext,
): HostAction[] {
  const { entry, files = [] } = content;
  const observed = hostOf(member.name);
  const ending = new Date(world.clock.now()).toISOString().replace(/[:.]/g, "-");
  const folders = restoreFolders(member, observed?.reach === "reachable" ? observed : undefined, ending);
  const owner = { owner: spec.service.user, group: spec.service.group };
  const stagedFolders = folders.map(({ staged }) => staged);
  const [ofData = "", ofLog] = stagedFolders.map((staged) => posix.join(staged, "new"));
  const log = ofLog ?? posix.join(ofData, "member/wal");
  const made = [ofData, posix.join(ofData, "member"), posix.join(ofData, "member/snap"), log];
  const clear = folders.map(({ staged }): HostAction => ({ do: "remove", path: staged }));
  return [
    { do: "stop", unit: member.unit, graceSeconds: 1 },
    ...clear,
    ...made.map((path): HostAction => ({ do: "make-directory", path, mode: "0700", ...owner })),
    ...(entry === undefined ? [] : [{ ...emptyLog(entry), path: posix.join(log, firstSegment), ...owner }]),
    ...files.map((file) => receiving(stagedFolders, file, owner)),
    ...folders.map((folder): HostAction => ({ do: "exchange-data", ...folder, ...owner })),
    ...clear,
  ];
}

function emptyLog(entry: NewEntry): Omit<Extract<HostAction, { do: "put-file" }>, "path" | "owner" | "group"> {
  const bytes = Buffer.concat([...segmentFrames(entry, undefined, [])]);
  return { do: "put-file", mode: "0600", sha256: sha256Of(bytes), bytes: async () => bytes };
}

/** Only an entry that has never started may begin without data. @throws QuorateError E_CHANGED */
async function newEntryOf(name: string, { spec, world, urlOf }: StepContext): Promise<NewEntry> {
  const { peer } = memberNamed(spec, name);
  for (const other of spec.members.filter((member) => member.name !== name)) {
    const api = world.cluster.member(urlOf(other.name));
    const status = await api.status(deadline).catch(ifEtcdFails(undefined));
    if (status === undefined || status.leaderId === "0") continue;
    const listing = await api.memberList(deadline).catch(ifEtcdFails(undefined));
    const listed = listing?.members ?? [];
    const entry = listed.find((one) => one.name === "" && one.peerUrls.includes(peer.url));
    if (entry !== undefined) return { clusterId: status.clusterId, memberId: entry.id, listed, source: api };
  }
  throw new QuorateError("E_CHANGED", `no member with a leader lists a new entry for ${name}`, { where: name });
}
