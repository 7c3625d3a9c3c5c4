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

/** These go to the hosts in `clients/`, and never to a member's. */
export const clientActions = {
  "observe-client": noNode,
  "observe-client-files": noNode,
  "read-addresses": noNode,
  "ask-endpoints": noNode,
  "keep-client-files": noNode,
  "return-client-files": noNode,
  "restart-client": noNode,
  "pause-client": noNode,
  "resume-client": noNode,
  "replace-config-map": noNode,
};
