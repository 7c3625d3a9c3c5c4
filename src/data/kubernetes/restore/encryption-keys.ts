/** One value that the API server cannot read makes lists of its kind fail, in all namespaces. */
import { adviceWord } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { storedFormOf } from "../decode/stored-form.ts";
import { folderOf } from "../object-key.ts";
import { readItem, uidOf, type Item, type Sides } from "./item.ts";

/** The provider that stores values as they are. */
const plain = "identity";

/** How a value is encrypted. */
interface Label {
  /** For `--accept-key`: "aescbc:key1". */
  readonly name: string;
  /** With the version of the provider, since kms:v1 and kms:v2 cannot read each other's values. */
  readonly exact: string;
}

function labelOf(value: Uint8Array): Label {
  const stored = storedFormOf(value);
  if (stored.form !== "encrypted") return { name: plain, exact: plain };
  const { provider, version, keyName } = stored;
  return { name: `${provider}:${keyName}`, exact: `${provider}:${version}:${keyName}` };
}

/**
 * The cluster's own values of the same kind are the evidence that its API servers have a key. A value has only the
 * key's name, which says nothing in another cluster: k3s calls every first key `aescbckey`.
 * @param accepted "PROVIDER:NAME" or "identity", for which no evidence is needed
 * @throws QuorateError E_NAMESPACE
 */
export async function demandKeysInUse(
  items: readonly Item[],
  sides: Sides,
  accepted: readonly string[],
): Promise<void> {
  for (const resource of new Set(items.map((item) => item.resource))) {
    const labels = items
      .filter((item) => item.resource === resource)
      .map(({ kv }) => labelOf(kv.value))
      .filter(({ name, exact }) => !accepted.includes(name) && !accepted.includes(exact));
    await demandInUse(resource, labels, sides);
    const key = labels.find(({ name }) => name !== plain);
    if (key === undefined || (await isSameCluster(sides))) continue;
    const message = `${resource} of the namespace are encrypted with the key ${key.name}, and may be of another cluster, whose key only has the same name`;
    throw new QuorateError("E_NAMESPACE", message, {
      expected: "the same UID of the namespace kube-system in the source and in the cluster",
      found: "another UID, or none that can be read",
      next: howToAccept(resource, key),
    });
  }
}

async function demandInUse(resource: string, labels: readonly Label[], { root, living }: Sides): Promise<void> {
  const unproven = new Map(labels.map((label) => [label.exact, label]));
  const inUse = new Set<string>();
  for await (const { value } of living.list(`${root}${folderOf(resource)}/`)) {
    const { exact } = labelOf(value);
    inUse.add(exact);
    unproven.delete(exact);
    if (unproven.size === 0) break;
  }
  if (inUse.size === 0) unproven.delete(plain);
  const [label] = unproven.values();
  if (label === undefined) return;
  const form = label.name === plain ? "not encrypted" : `encrypted with the key ${label.name}`;
  throw new QuorateError("E_NAMESPACE", `${resource} of the namespace are ${form}, unlike any in the cluster`, {
    expected: label.exact,
    found: inUse.size === 0 ? `no ${resource}` : [...inUse].join(", "),
    next: howToAccept(resource, label),
  });
}

const howToAccept = (resource: string, { name }: Label): string =>
  `make sure that the EncryptionConfiguration of every API server has this very key for ${resource}, and add \`--accept-key ${adviceWord(name)}\``;

/** Where kube-system itself is encrypted, its bytes have to tell. */
async function isSameCluster({ root, source, living }: Sides): Promise<boolean> {
  const key = `${root}namespaces/kube-system`;
  const stored = await readItem(source, root, key);
  const present = await readItem(living, root, key);
  if (stored === undefined || present === undefined) return false;
  return uidOf(stored) === ""
    ? Buffer.compare(stored.kv.value, present.kv.value) === 0
    : uidOf(stored) === uidOf(present);
}
