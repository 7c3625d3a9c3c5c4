import { isIPv4 } from "node:net";
import { isDeepStrictEqual } from "node:util";
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { bytesOf } from "../../adapters/etcd/keys/bytes.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { keyText } from "../../data/keys/key-text.ts";
import { demandNotKept } from "../../platforms/of-cluster.ts";
import type { Context } from "../connect/context.ts";
import { writeKeys } from "../keys/import.ts";
import { readKeys } from "../keys/read-keys.ts";
import { withAppliedValues } from "../run/applied/applied-values.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";

export interface FlannelNetworkOptions extends ChangeOptions {
  /** Overwrite a different configuration. Nodes that run keep the old network until flanneld restarts. */
  readonly replace?: boolean | undefined;
}

interface WriteOptions extends FlannelNetworkOptions {
  /** Called with what is to be written, before the plan. */
  readonly onNetwork?: ((network: FlannelNetwork) => void) | undefined;
}

const mostShownBytes = 300;

/**
 * Write flannel's network configuration, from `consumers` of the cluster file, into the running cluster.
 * @throws QuorateError E_NOT_CONFIRMED when etcd has a different one, unless `replace` is set; E_SPEC
 */
export async function writeFlannelNetwork(
  given: Context,
  { onNetwork, ...options }: WriteOptions,
): Promise<ChangeResult> {
  demandNotKept(await given.readSpec(), "clients");
  const context = await withAppliedValues(given);
  const network = flannelNetwork(await context.readSpec());
  onNetwork?.(network);
  const { key, value } = network;
  const present = await readKeys(context, { living: true, prefix: key }, (keys) => keys.get(key));
  const isSame = present !== undefined && isSameNetwork(Buffer.from(present.value).toString(), network);
  const fresh = { key: bytesOf(key), value: bytesOf(value), createRevision: 0n, modRevision: 0n, version: 0n };
  return writeKeys(context, {
    ...options,
    keys: onlyKey(isSame ? present : { ...fresh, lease: 0n }),
    prefix: key,
    // Decided here, since the write is guarded by the revision that this comparison saw.
    onEvent(event) {
      const overwrites = event.type === "keys-compared" && event.differences.some(({ before }) => before !== undefined);
      if (!overwrites || options.replace === true) return options.onEvent?.(event);
      throw new QuorateError("E_NOT_CONFIRMED", `${key} has another configuration; it was not changed`, {
        expected: value,
        found: present && keyText(present.value.subarray(0, mostShownBytes)),
        next: "keep it, or overwrite it with --replace-network, and then restart flanneld and the pods on each node",
      });
    },
  });
}

const onlyKey = (entry: KeyValue): KeySet => ({
  source: "the cluster file",
  revision: 0n,
  async *list(prefix) {
    const wanted = bytesOf(prefix);
    if (Buffer.compare(entry.key.subarray(0, wanted.length), wanted) === 0) yield entry;
  },
  get: async (key) => (Buffer.compare(bytesOf(key), entry.key) === 0 ? entry : undefined),
  ttlOf: async () => 0n,
});

interface FlannelNetwork {
  readonly key: string;
  /** JSON. */
  readonly value: string;
}

/** flannel refuses a smaller network. */
const longestPrefixBits = 28;

/**
 * The key in which flannel finds the pods' network.
 * @throws QuorateError E_SPEC for a network that is too small, or not IPv4
 */
export function flannelNetwork({ consumers, file }: Spec): FlannelNetwork {
  const [address = "", bits = ""] = consumers.clusterCidr.split("/");
  if (!isIPv4(address) || !/^\d+$/.test(bits) || Number(bits) > longestPrefixBits)
    throw new QuorateError("E_SPEC", "quorate cannot write a configuration of flannel for this network", {
      where: file,
      expected: `an IPv4 range of /${longestPrefixBits} or larger`,
      found: consumers.clusterCidr,
      next: "change `consumers.cluster-cidr`, or write flannel's key yourself",
    });
  // flannel's own default, which the tutorial writes out: a /24 for each node, and at least four subnets.
  const subnetBits = Math.max(24, Number(bits) + 2);
  const network = { Network: consumers.clusterCidr, SubnetLen: subnetBits, Backend: { Type: "vxlan" } };
  return { key: `${consumers.flannelPrefix}/config`, value: JSON.stringify(network) };
}

/** Whether a text differs from the configuration only in its form, or by leaving the default `SubnetLen` out. */
function isSameNetwork(text: string, { value }: FlannelNetwork): boolean {
  const wanted = JSON.parse(value) as { readonly SubnetLen: number };
  try {
    return isDeepStrictEqual({ SubnetLen: wanted.SubnetLen, ...(JSON.parse(text) as object) }, wanted);
  } catch {
    return false;
  }
}
