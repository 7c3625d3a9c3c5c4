/** Pods of an operator or another controller. It would undo a repair, so each is left to it. */
import type { Remedy } from "../../base/errors/remedy.ts";
import type { Platform } from "../platform.ts";
import { memberToAsk } from "../signs.ts";
import type { Site } from "../site.ts";
import { etcdctlIn, statefulSet } from "../statefulset/platform.ts";
import { kubectl } from "../statefulset/pods.ts";
import { known, say } from "../words.ts";

export const controller: Platform = {
  id: "controller",
  name: "an operator or another controller",
  keeps: ["versions", "settings", "certificates", "nodes"],
  restartsWithoutData: true,
  repairsItself: true,
  // Only Kubernetes knows a pod's owner.
  recognizes: () => false,
  translate,
  etcdctl: (command, site) => etcdctlIn(memberToAsk(site, command), site, command.argv, "OTHER_POD"),
};

function translate(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  const owner = known(site.owner, "KIND/NAME");
  const edit = (change: string): Remedy[] => [say`with ${kubectl(site, "edit", owner)}, ${change}`];
  switch (remedy.kind) {
    case "read-log":
      return statefulSet.translate(remedy, site);
    case "change-settings":
      return edit(remedy.change);
    case "raise-memory":
      return edit("raise the memory limit");
    case "raise-cpu":
      return edit("raise the CPU limit");
    case "start":
    case "stop":
    case "restart":
    case "set-data-aside":
    case "copy-data":
    case "own-data":
    case "add-member":
    case "remove-member":
    case "replace-member":
    case "recover":
    case "restore": {
      const show = kubectl(site, "describe", owner);
      return [
        { ...say`leave the repair to the pods' owner, as its manual says: ${show} shows its state`, isOnce: true },
      ];
    }
    default:
      return undefined;
  }
}
