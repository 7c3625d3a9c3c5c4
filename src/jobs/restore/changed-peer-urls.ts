/** A restore writes the member list anew. A peer URL that quorate has misread would stay in it, so the plan shows it. */
import { ifQuorateError } from "../../base/errors/errors.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { ChangedPeerUrl } from "../../engine/plan/restoration.js";
import type { FetchedSnapshot } from "./restore-source.js";

/** @returns undefined when the source has no member list that can be read, which must not prevent the restore */
export async function changedPeerUrls(
  { members }: Spec,
  { readMembers }: Pick<FetchedSnapshot, "readMembers">,
): Promise<ChangedPeerUrl[] | undefined> {
  const listed = await readMembers?.().catch(ifQuorateError);
  if (listed === undefined) return undefined;
  return members.flatMap(({ name, peer }) => {
    const inBackup = listed.find((entry) => entry.name === name)?.peerUrls;
    return inBackup === undefined || inBackup.includes(peer.url) ? [] : { member: name, inBackup, restored: peer.url };
  });
}
