import { EtcdError, type ListedMember, type Member, type StoredMembers } from "../../adapters/etcd/cluster.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { withFindings } from "../observe/facts.ts";
import { mismatchesOf, mismatchText } from "../observe/stored-members.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Check that every v3 store has the members of the member list, since the next line uses the v3 store. */
export interface CompareMembers extends StepBase<"compare-members"> {
  /** The first member of the cluster file, since the step concerns the whole cluster. Its host is not changed. */
  readonly member: string;
  /** The next line, MAJOR.MINOR. */
  readonly line: string;
  /** The comparison right before the first member starts that line: the members may have changed since. */
  readonly again?: true;
  readonly members: readonly string[];
}

/** Milliseconds. */
const deadline = 5_000;

export const compareMembers: StepKind<CompareMembers> = {
  kind: "compare-members",
  risk: "none",
  actsOn: "cluster",
  timeoutMs: 60_000,
  title: ({ members }) => `compare the member list in each of ${members.length} databases with the cluster's`,
  effect: ({ line, again }, now) => withFindings(now, { [again === true ? "comparedAgainFor" : "comparedFor"]: line }),
  async run({ line, members }, { world, urlOf }) {
    for (const name of members) {
      const complaints = await complaintsOf(name, world.cluster.member(urlOf(name)));
      if (complaints.length === 0) continue;
      const message = `the v3 store of ${name} does not match the member list, and etcd ${line} reads its members from there`;
      throw new QuorateError("E_ZOMBIE_MEMBERS", message, { where: name, found: complaints.join("\n") });
    }
  },
};

async function complaintsOf(name: string, member: Member): Promise<string[]> {
  try {
    const listing = await member.memberList(deadline, true);
    return differences(listing.members, await member.storedMembers());
  } catch (error) {
    if (!(error instanceof EtcdError) && !(error instanceof RangeError)) throw error;
    throw new QuorateError("E_SNAPSHOT", `the v3 store could not be read: ${error.message}`, { where: name });
  }
}

/** The differences in words; empty when there are none. */
export const differences = (listed: readonly ListedMember[], stored: StoredMembers): string[] =>
  mismatchesOf(listed, stored).map(mismatchText);
