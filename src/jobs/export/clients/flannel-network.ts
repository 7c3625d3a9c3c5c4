/** The key in which flannel finds the pods' network. */
import { isIPv4 } from "node:net";
import { isDeepStrictEqual } from "node:util";
import { QuorateError } from "../../../base/errors/errors.js";
import type { Spec } from "../../../cluster-file/spec.js";

export interface FlannelNetwork {
  readonly key: string;
  /** JSON. */
  readonly value: string;
}

/** flannel refuses a smaller network. */
const longestPrefixBits = 28;

/** @throws QuorateError E_SPEC for a network that is too small, or not IPv4 */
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
export function isSameNetwork(text: string, { value }: FlannelNetwork): boolean {
  const wanted = JSON.parse(value) as { readonly SubnetLen: number };
  try {
    return isDeepStrictEqual({ SubnetLen: wanted.SubnetLen, ...(JSON.parse(text) as object) }, wanted);
  } catch {
    return false;
  }
}
