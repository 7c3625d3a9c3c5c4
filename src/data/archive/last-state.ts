/** The last state of a cluster that its backups and its archive still give. */
import { QuorateError } from "../../base/errors/errors.ts";
import { isUsable, type Backup, type Catalogue } from "../backup/backup.ts";
import { asFailure } from "../backup/failure.ts";
import { ownAndEarlier } from "../backup/owner.ts";
import type { Store } from "../backup/store.ts";
import { readChain, type Chain } from "./chain.ts";
import { furthest } from "./moment.ts";

export interface LaterData {
  /** Those that may lead beyond the tested backup, the furthest first. */
  readonly chains: readonly Chain[];
  /** The highest revision that the locations are known to have had. */
  readonly last: bigint;
  /** Why that revision, or a later one, is beyond all chains. */
  readonly obstacle: string | undefined;
}

/** @param tested the newest restore-tested backup @returns undefined when nothing follows it */
export async function laterData(store: Store, catalogue: Catalogue, tested: Backup): Promise<LaterData | undefined> {
  const usable = ownAndEarlier(catalogue).backups.filter(
    (one) => isUsable(one) && one.manifest.cluster === tested.manifest.cluster,
  );
  const [newest = tested] = usable;
  // Revisions can be compared only within one history.
  const history = usable.filter(
    ({ manifest }) =>
      manifest.clusterId === newest.manifest.clusterId && manifest.lineage?.after === newest.manifest.lineage?.after,
  );
  const testedAt = usable.findIndex(({ name }) => name === tested.name);
  const recent = history.filter((one) => usable.indexOf(one) <= testedAt);
  const own = await Promise.all(recent.map((backup) => readChain(backup)));
  const oldest = own.at(-1);
  if (oldest === undefined) return undefined;
  const older = await furthest(store, oldest, history.slice(recent.length)).catch(asFailure);
  const all = older instanceof QuorateError || older === oldest ? own : [...own, older];
  const chains = all.toSorted((one, other) => Number(other.end - one.end));
  const [{ end, backup } = oldest] = chains;
  const last = all
    .flatMap(({ segments, afterGap }) => [segments.newest?.last ?? 0n, afterGap ?? 0n])
    .reduce((most, one) => (one > most ? one : most), end);
  const unread = older instanceof QuorateError ? older : all.flatMap(({ unreachable }) => unreachable)[0];
  const obstacle = unread?.message ?? (last > end ? `the archive lacks revision ${end + 1n}` : undefined);
  const isSame = backup.manifest.clusterId === tested.manifest.clusterId && end === BigInt(tested.manifest.revision);
  if (!isSame) return { chains, last, obstacle };
  return obstacle === undefined ? undefined : { chains: [], last, obstacle };
}

export interface Outcome<State> {
  /** undefined: no chain could be used. */
  readonly state: State | undefined;
  /** Why a later state is not given. */
  readonly obstacle: string | undefined;
}

/** Makes the data of a chain at a revision. @throws QuorateError */
type Attempt<State> = (chain: Chain, revision: bigint, onApplied: (revision: bigint) => void) => Promise<State>;

/** Tries each chain to its end, or else up to its damage. `drop` gets the states that a later one has outdone. */
export async function lastState<State>(
  { chains, last, obstacle }: LaterData,
  attempt: Attempt<State>,
  drop: (state: State) => Promise<void>,
): Promise<Outcome<State>> {
  let best: { readonly state: State; readonly revision: bigint } | undefined;
  let failure: QuorateError | undefined;
  for (const chain of chains) {
    const start = BigInt(chain.backup.manifest.revision);
    let revision = chain.end;
    while (revision > (best?.revision ?? 0n)) {
      let sound = start;
      const state = await attempt(chain, revision, (applied) => (sound = applied)).catch(asFailure);
      if (state instanceof QuorateError) {
        failure ??= state;
        if (revision === start) break;
        revision = sound < revision ? sound : start;
      } else {
        if (best !== undefined) await drop(best.state);
        best = { state, revision };
      }
    }
  }
  return { state: best?.state, obstacle: best?.revision === last ? obstacle : (failure?.message ?? obstacle) };
}
