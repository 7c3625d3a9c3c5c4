/** What it takes to give a running cluster the keys of a backup or an export. Only reads. */
import { createHash } from "node:crypto";
import { bytesOf } from "../../adapters/etcd/keys/bytes.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { lockOf } from "../../data/coordination/coordination.ts";
import type { SkippedKey } from "../../data/coordination/live-writes.ts";
import { keyDifferences, type KeyDifference } from "../../data/keys/differences.ts";
import {
  comparedPrefix,
  hasPrefix,
  movedTo,
  onlyNamed,
  readableKey,
  selectionOf,
  type KeySelection,
  type SelectedKeys,
} from "../../data/keys/key-selection.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { keyText } from "../../data/keys/key-text.ts";
import type { KeyWrites } from "../../data/keys/key-writes.ts";
import { livingKeys } from "../../data/keys/living-keys.ts";
import type { Upkeep } from "../../engine/plan/upkeep.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { currentMember } from "../connect/cluster-keys.ts";
import type { KeyChoice } from "./key-choice.ts";
import { skippedAmong } from "./skip-keys.ts";

export interface KeyComparison {
  readonly writes: KeyWrites;
  /** What a plan may show of the writes: their numbers and their digest, but no values. */
  readonly summary: NonNullable<Upkeep["keys"]>;
  /** Number of keys with the prefix that only the cluster has, and that stay. */
  readonly extra: number;
  /** These keys differ too, and are neither written nor deleted. */
  readonly skipped?: readonly SkippedKey[];
  /** The names of the locks and elections whose keys are written. */
  readonly locks?: readonly string[];
}

/** @throws QuorateError E_NO_KEY, E_KEYS_READ, E_NO_QUORUM, E_USAGE */
export async function compareKeys(
  connection: Connection,
  world: Pick<ConnectionWorld, "cluster">,
  from: KeySet,
  choice: KeyChoice = {},
): Promise<KeyComparison> {
  const original = { keys: from, selection: checkedSelection(choice) };
  const { toPrefix } = choice;
  if (choice.deleteExtra === true && toPrefix !== undefined) demandApart(original, bytesOf(toPrefix));
  if (from.isPartial !== true) await demandKeys(original);
  const { keys, selection } = toPrefix === undefined ? original : movedTo(bytesOf(toPrefix), original);
  const { prefix } = selection;
  // A copy must not grant the lease of a past leader again.
  const dropLeases = choice.dropLeases === true || toPrefix !== undefined;
  const source = onlyNamed(dropLeases ? withoutLeases(keys) : keys, selection);
  const { scope = Buffer.of() } = source;
  const member = await currentMember(connection, world);
  const live = await livingKeys(member, `cluster ${connection.name}`, undefined, readableKey(selection));
  if (from.isPartial === true) await demandKnown(original, live);
  const all: KeyDifference[] = [];
  let extra = 0;
  for await (const one of keyDifferences(onlyNamed(live, selection), source, comparedPrefix(source, prefix))) {
    // Joined exports are compared beyond their scope, but say nothing about the keys that they lack there.
    if (one.change === "removed" && !hasPrefix(one.key, scope)) continue;
    if (one.change === "removed" && source.isPartial === true) continue;
    if (one.change === "removed" && choice.deleteExtra !== true) extra += 1;
    else all.push(one);
  }
  const skipped = await skippedAmong(all, { member, live, source: keys, ...selection }, { ...choice, dropLeases });
  const differences = all.filter((one) => !skipped.has(one));
  const locks = differences.flatMap(({ key, after }) => lockOf({ key, lease: after?.lease ?? 0n }) ?? []);
  return {
    writes: { source, ...selection, differences, exact: choice.exact },
    summary: summaryOf(source.source, prefix, differences),
    extra,
    skipped: [...skipped.values()],
    locks: [...new Set(locks)],
  };
}

/** @throws QuorateError E_USAGE */
export function checkedSelection(choice: KeyChoice): KeySelection {
  if (choice.missingOnly === true && choice.deleteExtra === true)
    throw new QuorateError("E_USAGE", "--missing-only changes no key that exists, and --delete-extra deletes some", {
      next: "leave out one of them",
    });
  if (choice.missingOnly === true && choice.overwrite === true)
    throw new QuorateError("E_USAGE", "--missing-only and --overwrite exclude each other", {
      next: "leave out one of them",
    });
  if (choice.names !== undefined && choice.deleteExtra === true)
    throw new QuorateError("E_USAGE", "--delete-extra is for a prefix, not for named keys", { next: "leave it out" });
  if (choice.toPrefix?.length === 0)
    throw new QuorateError("E_USAGE", "--to-prefix is empty", { next: "name a prefix for the copies, such as /old/" });
  return selectionOf(choice);
}

function demandApart({ keys, selection }: SelectedKeys, to: Uint8Array): void {
  if (hasPrefix(selection.prefix, to) || (keys.scope !== undefined && hasPrefix(keys.scope, to)))
    throw new QuorateError(
      "E_USAGE",
      `--delete-extra would delete the originals, which begin with "${keyText(to)}" too`,
      {
        next: "choose another --to-prefix, or leave out --delete-extra",
      },
    );
}

async function demandKeys({ keys, selection: { prefix, names } }: SelectedKeys): Promise<void> {
  if (names === undefined && (await keys.list(prefix).next()).done === true)
    throw new QuorateError("E_NO_KEY", `${keys.source} has no key that begins with "${keyText(prefix)}"`);
  for (const name of names ?? []) if ((await keys.get(name)) === undefined) throw noSuchKey(keys, name);
}

/** An undo may lack a named key that the cluster still has. */
async function demandKnown({ keys, selection }: SelectedKeys, live: KeySet): Promise<void> {
  for (const name of selection.names ?? [])
    if (((await keys.get(name)) ?? (await live.get(name))) === undefined) throw noSuchKey(keys, name);
}

const noSuchKey = ({ source }: KeySet, name: Uint8Array): QuorateError =>
  new QuorateError("E_NO_KEY", `${source} has no key "${keyText(name)}"`, {
    next: "check the key's name; a prefix is given with --prefix, and a backup with --from",
  });

export function summaryOf(
  source: string,
  prefix: Uint8Array,
  differences: readonly KeyDifference[],
): KeyComparison["summary"] {
  const hash = createHash("sha256");
  for (const { key, change, before } of differences) hash.update(`${keyText(key)} ${change} ${before?.modRevision}\n`);
  const count = (...changes: string[]): number => differences.filter(({ change }) => changes.includes(change)).length;
  const counts = { created: count("added"), overwritten: count("value", "lease"), deleted: count("removed") };
  return { source, prefix: keyText(prefix), ...counts, digest: hash.digest("hex") };
}

const withoutLeases = (keys: KeySet): KeySet => ({
  ...keys,
  async *list(prefix) {
    for await (const kv of keys.list(prefix)) yield { ...kv, lease: 0n };
  },
  get: (key) => keys.get(key).then((kv) => kv && { ...kv, lease: 0n }),
});
