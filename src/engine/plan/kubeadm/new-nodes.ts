/** A restore makes nodes of hosts that have no manifest, from the files of a backup. */
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { factsAbout } from "../../observe/facts.ts";
import { newNodeFolder } from "../../observe/new-node.ts";
import type { Step } from "../../steps/kinds.ts";
import type { HazardCheck } from "../hazards.ts";
import type { PlanRequest, Rule } from "../request.ts";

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
