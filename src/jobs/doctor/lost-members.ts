/** Finds the members that served when an examination began, and were lost during it. The verdict is older than that. */
import { asEtcdError, EtcdError } from "../../adapters/etcd/cluster.ts";
import { refusalIn } from "../../adapters/etcd/keys/error-names.ts";
import type { MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import type { ConnectionWorld } from "../../world/world.ts";

/** The gRPC status UNAVAILABLE. */
const unavailable = 14;

/** A request that is slow, or that etcd refuses, has reached a live member. */
export const isConnectionLost = ({ kind, status }: EtcdError): boolean =>
  kind === "status" ? status === unavailable : kind !== "deadline";

/** Asks for the status once more. @param earlier why a connection to it was lost before; it may be back by now */
export async function withLoss(
  member: MemberEvidence,
  earlier: string | undefined,
  { cluster }: Pick<ConnectionWorld, "cluster">,
  deadlineMs: number,
): Promise<MemberEvidence> {
  if (member.api?.state !== "serving") return member;
  if (earlier !== undefined) return { ...member, lost: earlier };
  const status = await cluster.member(member.api.url).status(deadlineMs).catch(asEtcdError);
  const isLost = status instanceof EtcdError && refusalIn(status.message) === undefined;
  return isLost
    ? { ...member, lost: `it no longer answered at the end of the examination: ${status.message}` }
    : member;
}
