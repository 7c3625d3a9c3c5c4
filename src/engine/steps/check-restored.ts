import { count } from "../../base/errors/count.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Member } from "../../adapters/etcd/cluster.ts";
import { countAt } from "../../data/backup/fingerprint.ts";
import { withFindings } from "../observe/facts.ts";
import { compareHashes } from "../observe/hashes.ts";
import { lowestRevision, type RestoreRecord } from "../observe/restore-record.ts";
import { comparePasswords, forgetUnset } from "./restored-passwords.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Check that the members are the new cluster, can commit, have the keys of the backup, and have the same hash. */
export interface CheckRestored extends StepBase<"check-restored"> {
  readonly members: readonly string[];
  readonly record: RestoreRecord;
}

const deadlineMs = 60_000;

export const checkRestored: StepKind<CheckRestored> = {
  kind: "check-restored",
  risk: "none",
  actsOn: "cluster",
  guardedBy: ["cluster"],
  // etcd reads its database at the start; gigabytes take minutes.
  timeoutMs: 600_000,
  title: () => "check health, revision, keys and HashKV of all members",
  guard({ members }, now) {
    const late = members.find((name) => now.members[name]?.caughtUp !== "yes");
    return late === undefined ? undefined : { code: "E_NOT_SERVING", message: `${late} does not serve yet` };
  },
  effect: ({ record }, now) => withFindings(now, { restored: record.token }),
  async run({ member, members, record }, { spec, world, urlOf }) {
    const faults = await Promise.all(members.map((name) => faultsOf(name, world.cluster.member(urlOf(name)), record)));
    const compared = await compareHashes(spec, world.cluster, world.clock);
    const hashes = compared.members.map(({ name, hash, why }) => `${name}: ${why ?? `hash ${hash}`}`);
    const found = [...faults.flat(), ...(compared.verdict === "equal" ? [] : hashes)];
    await forgetUnset(spec, world, record.unsetPasswords ?? []);
    if (found.length === 0) {
      if (record.users === "present") return undefined;
      if (record.users !== undefined) await world.passwords.unsettle(record.users === "backup");
      return comparePasswords(spec, world, world.cluster.member(urlOf(member)));
    }
    throw new QuorateError("E_RESTORE_CHECK", "the members do not have the restored data", {
      expected: `cluster ${record.clusterId} with ${count(record.keys, "key")} at revision ${record.bumpedTo}, and one hash`,
      found: found.join("\n"),
    });
  },
};

async function faultsOf(name: string, member: Member, record: RestoreRecord): Promise<string[]> {
  await member.proveQuorum(deadlineMs);
  const { clusterId, revision, errors } = await member.status(deadlineMs);
  if (clusterId !== record.clusterId || revision < lowestRevision(record))
    return [`${name}: cluster ${clusterId} at revision ${revision}`];
  const first = revision < BigInt(record.bumpedTo) ? revision : BigInt(record.bumpedTo);
  // Clients may have written since, so the keys are counted at the first revision, unless etcd has compacted it.
  const isGone = revision > first && (await member.isCompacted(first + 1n, deadlineMs));
  const keys = isGone ? record.keys : await countAt(member, first, deadlineMs);
  return [...errors, ...(keys === record.keys ? [] : [count(keys, "key")])].map((fault) => `${name}: ${fault}`);
}
