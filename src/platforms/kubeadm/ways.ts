/** How kubeadm changes what it keeps. */
import { byHand, etcdctl, quorate, withBlank } from "../../base/errors/advice.ts";
import type { ByHand, Topic } from "../../base/errors/remedy.ts";
import { kubeadmCommand as kubeadm, kubeadmWays } from "../../cluster-file/kubeadm.ts";

export const ways: Readonly<Record<Topic, ByHand>> = {
  ...kubeadmWays,
  "newer version": byHand`move to a newer etcd with ${withBlank(kubeadm("upgrade"))}; \`etcd.local.imageTag\` in the ConfigMap kubeadm-config can choose its version`,
  "unfinished upgrade": byHand`finish the upgrade with ${kubeadm("upgrade", "node")} on the nodes that have the older version`,
  "unfinished downgrade": byHand`give every manifest an image of that version, or run ${etcdctl("downgrade", "cancel")}`,
  "wrong certificates": byHand`see ${quorate("certs")}, and ${kubeadm("certs", "check-expiration")} on that node`,
  "shared CA": byHand`kubeadm has one CA for both, so issue its certificates to nobody outside the control plane`,
  "unstarted member": byHand`unless its node is just joining, run ${withBlank(quorate("up", "--remove", "MEMBER"))}, and ${withBlank(kubeadm("join"))} again`,
  CA: byHand`kubeadm has no command that replaces a CA or revokes a certificate; see https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/`,
  "certificate files": byHand`the certificates are on each node, and ${kubeadm("certs", "check-expiration")} lists them there; ${quorate("export", "etcdctl")} prints the paths of the client certificate on this machine`,
  clients: byHand`for the API servers, which kubeadm has set up, renew the certificate with ${kubeadm("certs", "renew", "apiserver-etcd-client")}; for etcdctl, run ${quorate("export", "etcdctl")}; for other programs, create a separate cluster, since any client of this one can read all Secrets`,
  // Joining needs a token, and a reset is only for a node that leaves.
  nodes: byHand`add a node with ${withBlank(kubeadm("join", "--control-plane"))}, and remove one with ${withBlank(kubeadm("reset"))}; then correct \`members\` in the cluster file`,
};
