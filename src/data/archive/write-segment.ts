import { randomBytes } from "node:crypto";
import type { Backup } from "../backup/backup.ts";
import { asFailure } from "../backup/failure.ts";
import { writePart } from "../backup/parts.ts";
import { writeSigned } from "../backup/signed.ts";
import type { Store } from "../backup/store.ts";
import { invariant, type QuorateError } from "../../base/errors/errors.ts";
import type { Vault } from "../../adapters/vault/vault.ts";
import type { Header } from "./read-segment.ts";
import { chainFolder, stemOf } from "./segment-name.ts";
import { encodeContent, fingerprintOf, type Content } from "./transactions.ts";

/** The header comes last: without it, the content is not a segment. @returns the vaults that failed */
export async function writeSegment(
  store: Store,
  vaults: readonly Vault[],
  { name }: Backup,
  epoch: number,
  content: Content,
): Promise<Map<Vault, QuorateError>> {
  const [first, last] = [content.transactions[0], content.transactions.at(-1)];
  invariant(first !== undefined && last !== undefined, "a segment has a transaction");
  const id = randomBytes(4).readUInt32BE();
  const stem = chainFolder(name) + stemOf({ epoch, first: first.revision, last: last.revision, id });
  const { part, failures } = await writePart(store, vaults, `${stem}.events`, [encodeContent(content)]);
  const header: Header = {
    seenAt: new Date(last.seenAt).toISOString(),
    fingerprint: fingerprintOf(last, await store.keys.signer()),
    part,
  };
  const seal = (vault: Vault) =>
    writeSigned(store, vault, `${stem}.jsonl`, header).catch((error) => failures.set(vault, asFailure(error)));
  await Promise.all(vaults.filter((vault) => !failures.has(vault)).map(seal));
  return failures;
}
