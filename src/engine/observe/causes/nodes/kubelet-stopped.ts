import type { CauseFinder } from "../cause.js";
import { namesText } from "../symptoms.js";
import { nodesIn } from "./nodes.js";

/** Pods outlive kubelet, so the member may still serve. */
export const kubeletStopped: CauseFinder = (evidence) => {
  const affected = nodesIn(evidence).filter(({ node }) => !node.hasKubelet && node.manifest !== "absent");
  if (affected.length === 0) return [];
  const members = affected.map(({ name }) => name);
  return [
    {
      id: "kubelet-stopped",
      members,
      what: `kubelet does not run on ${namesText(members)}, so nothing starts a pod that has ended`,
      evidence: [],
      next: "run `systemctl start kubelet` there; `journalctl -u kubelet` shows why it has ended",
    },
  ];
};
