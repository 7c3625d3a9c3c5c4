/** The fake world has no node of kubeadm. test/lab has real ones. */
function noNode(): never {
  throw new Error("a fake machine is no node of kubeadm");
}

export const kubeadmActions = {
  "find-files": noNode,
  "read-bytes": noNode,
  "read-config-map": noNode,
  "find-node-programs": noNode,
  "prepare-node": noNode,
  "register-node": noNode,
};
