/** The pods of a StatefulSet. They share their settings, and kubelet starts one again that has stopped. */
import { namesText } from "../../base/errors/advice.ts";
import type { Command, Remedy } from "../../base/errors/remedy.ts";
import { qualifiedHelperImage } from "../../cluster-file/busybox-image.ts";
import { dataPathsInside, doubledMebibytes, restoreInPlace } from "../plain/data.ts";
import { numericUser, ownerCommands } from "../plain/owner.ts";
import type { Platform } from "../platform.ts";
import { flagsInside, memberToAsk } from "../signs.ts";
import { memberAt, type Site, type SiteMember } from "../site.ts";
import { everyOf, inTurn, joinedWord, say } from "../words.ts";
import { holdPods, kubectl, onClaim, otherImage, podName, podOf, setIn, setName, type Volume } from "./pods.ts";
import { raisedCores } from "../plain/cpu-limit.ts";
import { volumeFirst } from "../plain/volume.ts";

export const statefulSet: Platform = {
  id: "statefulset",
  name: "a StatefulSet",
  recognizes: (site) => setIn(site) !== undefined,
  translate,
  etcdctl: (command, site) => etcdctlIn(memberToAsk(site, command), site, command.argv, "OTHER_POD"),
};

export function etcdctlIn(member: SiteMember | undefined, site: Site, argv: readonly string[], blank = "POD"): Command {
  const flags = flagsInside(site, member && clientUrlOf(member, site));
  return kubectl(site, "exec", podName(member, site, blank), "--", ...argv, ...flags);
}

/** All pods have the paths of one, unless these have its name in them. */
function withSharedPaths(member: SiteMember, site: Site): SiteMember {
  const isShared = ({ settings, etcdName = "" }: SiteMember): boolean =>
    settings?.["data-dir"] !== undefined && !`${settings["data-dir"]} ${settings["wal-dir"]}`.includes(etcdName);
  return { ...member, settings: member.settings ?? site.members.find(isShared)?.settings };
}

/** The URLs of the pods differ only in the pod's name. */
function clientUrlOf(member: SiteMember, site: Site): string | undefined {
  const name = podOf(member, site)?.name;
  const urls = site.members.flatMap((other) => {
    const [url = ""] = other.settings?.["advertise-client-urls"]?.split(",") ?? [];
    const host = `://${podOf(other, site)?.name}.`;
    return name !== undefined && url.includes(host) ? url.replace(host, `://${name}.`) : [];
  });
  return urls[0];
}

const anyVolume: Volume = { claim: { blank: "CLAIM" }, mountPath: { blank: "MOUNT_PATH" } };

const claimCheck = say`check that the data is on a claim, since a pod that is deleted loses an emptyDir`;

function translate(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  const renew = (member: SiteMember) =>
    say`restart ${member.name} with ${kubectl(site, "delete", "pod", podName(member, site))}`;
  const edit = (change: string): Remedy[] => [
    holdPods(site),
    say`with ${kubectl(site, "edit", setName(site))}, ${change}`,
  ];
  switch (remedy.kind) {
    case "start":
      return [volumeFirst(remedy.members, site, claimCheck), ...everyOf(site, remedy.members).map(renew)];
    case "restart":
      return [volumeFirst(remedy.members, site, claimCheck), ...inTurn(site, remedy.members, renew)];
    case "stop":
      return [
        volumeFirst(remedy.members, site, claimCheck),
        ...everyOf(site, remedy.members).map(
          (one) => say`keep etcd from running for ${one.name} with ${withoutEtcd(one, site)}; ${otherImage}`,
        ),
      ];
    case "change-settings":
      return edit(remedy.change);
    case "remove-variables":
      return edit(`remove ${namesText(remedy.variables)}`);
    case "set-version":
      return edit(`name an image of etcd ${remedy.version ?? "in the cluster's version"}`);
    case "raise-memory":
      if (remedy.limitBytes === undefined) return edit("raise resources.limits.memory");
      return edit(`raise resources.limits.memory to ${doubledMebibytes(remedy.limitBytes)}Mi`);
    case "raise-cpu":
      return [
        ...edit(`raise resources.limits.cpu to ${raisedCores(remedy)}`),
        { kind: "restart", members: [remedy.member] },
      ];
    case "read-log":
      return [
        say`read its log with ${kubectl(site, "logs", "--tail", "200", podName(memberAt(site, remedy.member), site))}`,
      ];
    case "set-data-aside":
    case "copy-data": {
      const member = withSharedPaths(memberAt(site, remedy.member), site);
      const program = remedy.kind === "copy-data" ? ["cp", "-a"] : ["mv"];
      return dataPathsInside(member, site).map((paths) => onClaim(member, site, anyVolume, ...program, ...paths));
    }
    case "own-data": {
      const member = memberAt(site, remedy.member);
      return ownerCommands(remedy, numericUser(member)).map((words) => onClaim(member, site, anyVolume, ...words));
    }
    case "restore":
      return restoreInPlace(remedy.snapshot, site);
    default:
      return undefined;
  }
}

/** Scaling stops only the highest pods. The image of a single pod can be changed, and lasts until it is deleted. */
const withoutEtcd = (member: SiteMember, site: Site): Command =>
  kubectl(site, "set", "image", joinedWord("pod/", podName(member, site)), `*=${qualifiedHelperImage}`);
