/** Reads what `whySkipped` must know of the source and of the running cluster. */
import pMap from "p-map";
import { asEtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import { refusalIn } from "../../adapters/etcd/keys/error-names.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { patroniScopes, roleIn, type JudgedKey } from "../../data/coordination/coordination.ts";
import { holdersLeases, whySkipped, type SkippedKey } from "../../data/coordination/live-writes.ts";
import { readingsOf } from "../../data/coordination/patroni.ts";
import type { KeyDifference } from "../../data/keys/differences.ts";
import { commonPrefix, onlyNamed, type KeySelection } from "../../data/keys/key-selection.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { keyText, parseKey } from "../../data/keys/key-text.ts";
import type { KeyChoice } from "./key-choice.ts";

export interface ComparedSets extends KeySelection {
  readonly member: Member;
  readonly live: KeySet;
  /** The source has its leases here, even if they are dropped. */
  readonly source: KeySet;
}

/** @returns the differences that must not be written, each with its reason @throws QuorateError E_KEYS_READ */
export async function skippedAmong(
  differences: readonly KeyDifference[],
  sets: ComparedSets,
  { exact = false, missingOnly = false, overwrite = false, dropLeases = false }: KeyChoice,
): Promise<Map<KeyDifference, SkippedKey>> {
  const skipped = new Map<KeyDifference, SkippedKey>();
  if (missingOnly)
    for (const one of differences.filter(({ before }) => before !== undefined))
      skipped.set(one, { key: one.key, cause: "exists", reason: "it exists, and only missing keys are written" });
  if (exact) return skipped;
  const situation = {
    scopes: await scopesOf(differences, sets),
    endedLeases: await endedAmong(holdersLeases(differences), sets),
    isUndo: sets.source.isPartial === true,
    dropsLeases: dropLeases,
  };
  // Like `config`, this key says what the PostgreSQL cluster is, and makes no node a leader.
  const isAskedFor = ({ key, cause }: SkippedKey): boolean =>
    sets.names !== undefined &&
    !situation.isUndo &&
    cause === "patroni" &&
    roleIn(situation.scopes, key) === "initialize";
  for (const one of differences) {
    const why = whySkipped(dropLeases ? await withOldLease(one, sets.source) : one, situation);
    if (why !== undefined && !isAskedFor(why)) skipped.set(one, why);
    // An undo has only deleted keys, so one that exists is a later write, which a client was told has succeeded.
    else if (situation.isUndo && !overwrite && one.before !== undefined && !skipped.has(one))
      skipped.set(one, { key: one.key, cause: "written-anew", reason: "a client has written it since the deletion" });
  }
  return skipped;
}

async function withOldLease(one: KeyDifference, source: KeySet): Promise<KeyDifference> {
  const lease = (await source.get(one.key))?.lease ?? 0n;
  return { ...one, after: one.after && { ...one.after, lease } };
}

/** The keys that show a scope to be Patroni's may be unchanged, and may lie outside of the prefix. */
async function scopesOf(differences: readonly KeyDifference[], sets: ComparedSets): Promise<Set<string>> {
  const { live, source, prefix } = sets;
  const asked = new Set(differences.flatMap(({ key }) => readingsOf(keyText(key)).map(({ scope }) => scope)));
  if (asked.size === 0) return asked;
  const widest = commonPrefix([...asked].map(parseKey));
  const isEvidence = (key: Uint8Array): boolean => readingsOf(keyText(key)).some(({ scope }) => asked.has(scope));
  const evidence: JudgedKey[] = [];
  async function read(keys: KeySet, below: Uint8Array): Promise<void> {
    // Without the filter `only`, a cluster is read in pages, and not with a request for each scope.
    for await (const kv of keys.list(below)) if (isEvidence(kv.key)) evidence.push(copyOf(kv));
  }
  await read(source, widest);
  const failure = await read(live, widest).catch(asFailure);
  if (failure === undefined) return patroniScopes(evidence);
  if (refusalIn(failure.message) !== "permission-denied") throw failure;
  await read(onlyNamed(live, sets), prefix);
  const scopes = patroniScopes(evidence);
  demandJudged(differences, scopes, sets);
  return scopes;
}

/**
 * A scope that the user may not read can be Patroni's. A member's key shows that by its own value, and `config` is
 * written in either case.
 */
function demandJudged(
  differences: readonly KeyDifference[],
  scopes: ReadonlySet<string>,
  { prefix, names }: KeySelection,
): void {
  const wasRead = (scope: string): boolean => names === undefined && parseKey(scope).length >= prefix.length;
  for (const { key } of differences)
    for (const { scope, role } of readingsOf(keyText(key))) {
      if (scopes.has(scope) || wasRead(scope) || role === "member" || role === "config") continue;
      throw new QuorateError(
        "E_KEYS_READ",
        `${keyText(key)} may be a key of Patroni, and this user cannot read ${scope} to find out`,
        {
          next: "use a user who can read that prefix; or add --exact, if Patroni does not use it",
        },
      );
    }
}

/** A copy does not keep a whole page of values in memory. */
const copyOf = ({ key, value, lease }: JudgedKey): JudgedKey => ({
  key: Buffer.from(key),
  value: Buffer.from(value),
  lease,
});

const mostLeasesAsked = 256;

async function endedAmong(leases: ReadonlySet<bigint>, { member, live }: ComparedSets): Promise<Set<bigint>> {
  const { lease } = await member.keys();
  const ended = new Set<bigint>();
  async function ask(id: bigint): Promise<void> {
    const { TTL } = await lease.timeToLive(id).catch((error: unknown) => {
      throw new QuorateError("E_KEYS_READ", `${live.source}: ${asEtcdError(error).message}`);
    });
    if (TTL < 0n) ended.add(id);
  }
  await pMap(leases, ask, { concurrency: mostLeasesAsked });
  return ended;
}
