/** A restore makes nodes of hosts that have no manifest, from the files of a backup. */
import type { MemberSpec } from "../../../cluster-file/spec.js";
import { factsAbout } from "../../observe/facts.js";
import { newNodeFolder } from "../../observe/new-node.js";
import type { Step } from "../../steps/kinds.js";
import type { HazardCheck } from "../hazards.js";
import type { PlanRequest, Rule } from "../request.js";

export const isNewNode = ({ restoration }: PlanRequest, { name }: MemberSpec): boolean =>
  restoration?.newNodes?.members.includes(name) === true;

/** Found by the survey, which has the backup's files. */
export const newNodeHazards: HazardCheck = ({ request }) => [...(request.restoration?.newNodes?.problems ?? [])];

/** The first rule of a restore: a failure of kubeadm leaves the other nodes as they are. */
export const prepareNodes: Rule = (request, now) => {
  const backup = request.restoration?.newNodes?.backup;
  if (backup === undefined) return undefined;
  const bare = request.spec.members.filter((one) => isNewNode(request, one) && factsAbout(now, one).unit === "absent");
  return {
    title: "set up the new hosts as nodes, with their pods stopped",
    steps: bare.map(({ name }): Step => ({ kind: "prepare-node", member: name, backup })),
  };
};

/** After the API servers are back. Also a rule of `up`, since the restore itself is done by then. */
export const registerNodes: Rule = ({ spec }, now) => ({
  title: "register the new nodes",
  steps: spec.members
    .filter((member) => {
      const { unregistered, process, controlPlane, apiServer } = factsAbout(now, member);
      return unregistered === true && process === "up" && controlPlane === "started" && apiServer !== "no";
    })
    .map((member): Step => ({ kind: "register-node", member: member.name, folder: newNodeFolder(member) })),
});
