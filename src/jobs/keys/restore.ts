import { refusalIn } from "../../adapters/etcd/keys/error-names.ts";
import { byHand, etcdctl, otherwise, withBlank } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { commandOn } from "../../data/keys/origin-command.ts";
import { readableKey } from "../../data/keys/key-selection.ts";
import { nameOfKey } from "../../data/kubernetes/selection.ts";
import { defaultRoot } from "../../data/kubernetes/object-key.ts";
import type { Deletion } from "../../data/undo/deletion-report.ts";
import { checkedSelection } from "./compare-keys.ts";
import type { ChangeResult } from "../run/result.ts";
import type { Context } from "../connect/context.ts";
import type { ReadKeysOptions } from "./read-keys.ts";
import { readKeysToRestore } from "./restore-source.ts";
import type { DeletionChoice } from "./before-deletion.ts";
import { writeKeys, type WriteKeysOptions } from "./import.ts";

/** By default from the latest proven backup, and without any backup as with `beforeDeletion`. */
export interface RestoreKeysOptions extends Omit<WriteKeysOptions, "keys">, ReadKeysOptions, DeletionChoice {
  /** Only the keys that begin with this; "" chooses all. */
  readonly prefix: string | Uint8Array;
}

export interface RestoreNamedKeysOptions extends Omit<RestoreKeysOptions, "prefix"> {
  /** Exactly these keys. */
  readonly names: readonly (string | Uint8Array)[];
}

export interface RestoreKeysResult extends ChangeResult {
  /** The deletions that the plan undoes, with the sources of their values. Absent for a backup or a point in time. */
  readonly deletions?: readonly Deletion[];
}

/** Put chosen keys of a backup, or those of a deletion, back into the running cluster. */
export async function restoreKeys(
  context: Context,
  options: RestoreKeysOptions | RestoreNamedKeysOptions,
): Promise<RestoreKeysResult> {
  const selection = checkedSelection(options);
  const prefix = nameOfKey(selection.prefix);
  const names = selection.names && new Set(selection.names.map(nameOfKey));
  const has = (key: string): boolean => names?.has(key) ?? key.startsWith(prefix);
  const target = { subject: { prefix, has, kubernetesRoot: defaultRoot }, names };
  return readKeysToRestore(
    context,
    { ...options, prefix: readableKey(selection) },
    target,
    async (keys, deletions) => ({
      ...(await writeKeys(context, { ...options, keys }).catch((error: unknown) => {
        throw withWayWithoutRoot(error, keys);
      })),
      ...(deletions.length > 0 && { deletions }),
    }),
  );
}

/** The guards of a plan need the members' status, which some versions of etcd give only to the role root. */
function withWayWithoutRoot(error: unknown, { origin, revision, isPartial }: KeySet): unknown {
  if (!(error instanceof QuorateError) || error.code !== "E_AUTH_REFUSED" || isPartial === true) return error;
  if (refusalIn(error.message) !== "permission-denied") return error;
  const get = withBlank(commandOn(origin, "keys", "get", "KEY", "--revision", String(revision)));
  return new QuorateError(error.code, error.message, {
    where: error.details.where,
    remedies: [
      byHand`use a user with the role root, which this etcd demands for its status`,
      otherwise(byHand`read each value with ${get}, and pass it to ${withBlank(etcdctl("put", "KEY"))}`),
    ],
  });
}
