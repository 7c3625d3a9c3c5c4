/** The members whose files can be read: those of a cluster file, or the one that was found on this machine. */
import { QuorateError } from "../../base/errors/errors.js";
import { hasClusterFile } from "../../cluster-file/connection.js";
import type { MemberPlace } from "../../data/undo/member-wals.js";
import type { Context } from "../connect/context.js";

/** @throws QuorateError E_NEEDS_HOSTS; the errors of opening the hosts */
export async function withMemberPlaces<T>(
  context: Context,
  work: (members: readonly MemberPlace[]) => Promise<T>,
): Promise<T> {
  const connection = await context.readConnection();
  if (hasClusterFile(connection))
    return context.inWorld({}, (spec, world) =>
      work(spec.members.map((place) => ({ host: world.host(place.name), place }))),
    );
  if (connection.here === undefined)
    throw new QuorateError("E_NEEDS_HOSTS", "that needs a cluster file, or --here on a member's machine");
  const { memberHere, onThisMachine } = await import("../connect/here/search.js");
  const { subjectOfFound } = await import("../doctor/hosts/found-subject.js");
  const { place } = subjectOfFound(await memberHere(connection.here), []);
  if (place === undefined) throw new QuorateError("E_NEEDS_HOSTS", "the member's data directory was not found");
  return onThisMachine((host) => work([{ host, place: { ...place, host: { kind: "local" } } }]));
}
