/** One value that the API server cannot read makes lists of its kind fail, in all namespaces. */
import { adviceWord } from "../../../base/errors/advice.js";
import { QuorateError } from "../../../base/errors/errors.js";
import { storedFormOf, type Encryption } from "../decode/stored-form.js";
import { folderOf } from "../object-key.js";
import type { Item, Sides } from "./item.js";

/** The provider that stores values as they are. */
const plain = "identity";

const labelOf = (encryption: Encryption | undefined): string =>
  encryption === undefined ? plain : `${encryption.provider}:${encryption.keyName}`;

/**
 * The cluster's own values of the same kind are the evidence that its API servers have a key.
 * @param accepted "PROVIDER:NAME" or "identity", for which no evidence is needed
 * @throws QuorateError E_NAMESPACE
 */
export async function demandKeysInUse(
  items: readonly Item[],
  sides: Sides,
  accepted: readonly string[],
): Promise<void> {
  for (const resource of new Set(items.map((item) => item.resource))) {
    const labels = items.filter((item) => item.resource === resource).map(({ encryption }) => labelOf(encryption));
    const unproven = new Set(labels.filter((label) => !accepted.includes(label)));
    const inUse = new Set<string>();
    for await (const { value } of sides.living.list(`${sides.root}${folderOf(resource)}/`)) {
      const stored = storedFormOf(value);
      const label = labelOf(stored.form === "encrypted" ? stored : undefined);
      inUse.add(label);
      unproven.delete(label);
      if (unproven.size === 0) break;
    }
    if (inUse.size === 0) unproven.delete(plain);
    const [label] = unproven;
    if (label === undefined) continue;
    const form = label === plain ? "not encrypted" : `encrypted with the key ${label}`;
    throw new QuorateError("E_NAMESPACE", `${resource} of the namespace are ${form}, unlike any in the cluster`, {
      expected: label,
      found: inUse.size === 0 ? `no ${resource}` : [...inUse].join(", "),
      next: `make sure that the EncryptionConfiguration of every API server has it for ${resource}, and add \`--accept-key ${adviceWord(label)}\``,
    });
  }
}
