/** The tutorial's environment.sh, which its later chapters (flannel, kube-apiserver) source. */
import type { Spec } from "../../../cluster-file/spec.ts";
import { exportLine } from "./shell-words.ts";

/**
 * The text of a file to `source`. IPv6 addresses and host names are written as in the cluster file.
 * @param member the member on whose machine the file is sourced; adds the two lines that differ between machines
 */
export function tutorialEnvironment(spec: Spec, member?: string): string {
  const { members, consumers } = spec;
  const own = members.find(({ name }) => name === member);
  return `${[
    `# ${spec.name}: printed by \`quorate export env\``,
    "# The pods' and the services' networks.",
    exportLine("SERVICE_CIDR", consumers.serviceCidr),
    exportLine("CLUSTER_CIDR", consumers.clusterCidr),
    "# What clients of etcd dial.",
    exportLine("ETCD_ENDPOINTS", members.map(({ client }) => client.url).join(",")),
    "# Where flannel keeps its network's configuration.",
    exportLine("FLANNEL_ETCD_PREFIX", consumers.flannelPrefix),
    "# The members' machines, and how the members reach each other.",
    exportLine("NODE_IPS", members.map(({ address }) => address).join(" ")),
    exportLine("ETCD_NODES", members.map(({ name, peer }) => `${name}=${peer.url}`).join(",")),
    ...(own === undefined ? [] : [exportLine("NODE_NAME", own.name), exportLine("NODE_IP", own.address)]),
  ].join("\n")}\n`;
}
