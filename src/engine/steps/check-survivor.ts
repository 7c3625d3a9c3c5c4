import { QuorateError } from "../../base/errors/errors.ts";
import { withFindings, withMember } from "../observe/facts.ts";
import { hashDeadline } from "../observe/hashes.ts";
import { hashText } from "../recovery/survivor.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Check that the survivor is the only member, commits, and has the data that was surveyed. */
export interface CheckSurvivor extends StepBase<"check-survivor"> {
  readonly peerUrl: string;
  readonly others: readonly string[];
  /** As in the record of the recovery. */
  readonly revision: string;
  readonly hash: string;
}

/** Milliseconds. */
const deadline = 30_000;

export const checkSurvivor: StepKind<CheckSurvivor> = {
  kind: "check-survivor",
  risk: "none",
  actsOn: "cluster",
  guardedBy: ["client"],
  timeoutMs: 30_000,
  // etcd reads its database and replays its log first.
  guardTimeoutMs: 600_000,
  title: ({ revision }) => `check that it is the only member, leads, and is at revision ${revision}`,
  others: ({ others }) => others,
  guard: ({ member }, now) =>
    now.members[member]?.leader === true ? undefined : { code: "E_NO_LEADER", message: `${member} does not lead` },
  effect({ member, others, peerUrl }, now) {
    const alone = others.reduce(
      (facts, name) => withMember(facts, name, { listed: "absent", listedPeerUrl: "", learner: false }),
      now,
    );
    return withMember(withFindings(alone, { survivorChecked: true }), member, {
      ...{ listed: "started", listedPeerUrl: peerUrl, leader: true, serving: "yes", caughtUp: "yes", connected: "yes" },
    });
  },
  async run({ member, revision, hash }, { world, urlOf }) {
    const api = world.cluster.member(urlOf(member));
    const fail = (expected: string, found: string): never => {
      throw new QuorateError("E_RECOVERY_CHECK", `${member} is not what was surveyed`, {
        where: member,
        expected,
        found,
      });
    };
    const { members } = await api.memberList(deadline, true);
    if (members.length !== 1) fail("one member", members.map(({ id }) => id).join(", "));
    const status = await api.status(deadline);
    if (status.revision < BigInt(revision)) fail(`revision ${revision} or later`, `revision ${status.revision}`);
    if (hash === "") return;
    const newest = await api.hashKv(0n, hashDeadline);
    // Hashes are not comparable once etcd has compacted further.
    if (hashText(newest).split("/")[1] !== hash.split("/")[1] || newest.compactRevision >= BigInt(revision)) return;
    const found = hashText(await api.hashKv(BigInt(revision), hashDeadline));
    if (found !== hash) fail(`the hash ${hash} at revision ${revision}`, found);
  },
};
