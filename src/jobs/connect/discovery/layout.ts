import { valueOf, type DiscoveredMember } from "./discovered-member.ts";

/** Names the tool or guide that built the cluster, recognized by its paths. For display only. */
export function layoutOf({
  supervisor,
  flags,
  sources,
}: Pick<DiscoveredMember, "supervisor" | "flags" | "sources">): string {
  const uses = (start: string): boolean =>
    sources.some((path) => path.startsWith(start)) || Object.values(flags).some(({ value }) => value.startsWith(start));
  if (uses("/var/lib/rancher/rke2/")) return "RKE2";
  if (supervisor.kind === "static-pod") return "kubeadm: a static pod under kubelet";
  if (supervisor.kind === "container") return "a container";
  if (supervisor.kind === "none") return "a process without a systemd unit";
  if (uses("/etc/etcd.env") || uses("/etc/ssl/etcd/ssl")) return "kubespray";
  if (uses("/etc/etcd/etcd.env")) return "etcdadm";
  if (uses("/etc/kubernetes/pki/etcd")) return "kubeadm: a unit beside kubelet";
  if (uses("/etc/default/etcd")) return "Debian's package";
  const certificate = valueOf(flags, "cert-file") ?? "";
  const peer = valueOf(flags, "peer-cert-file") ?? "";
  if (certificate !== "" && certificate === peer)
    return "the tutorial: a unit with flags, one certificate for everything";
  return "a unit of its own kind";
}
