/** The members that quorate runs from a cluster file. Its verbs are their repairs. */
import { byHand, namesText, quorate } from "../../base/errors/advice.ts";
import type { Command, Remedy } from "../../base/errors/remedy.ts";
import type { Platform } from "../platform.ts";
import { memberAt, type Site } from "../site.ts";
import { known, line, say } from "../words.ts";
import { certificateWay } from "./certificates.ts";

export const own: Platform = {
  id: "quorate",
  name: "quorate",
  plans: "installed",
  recognizes: ({ access }) => access === "cluster-file",
  translate: (remedy, site) => awayFromDisk(remedy) ?? byVerbs(remedy, site),
};

/** Only a cluster whose units quorate writes can be moved by an edit of its file. */
function awayFromDisk(remedy: Remedy): readonly Remedy[] | undefined {
  const up = quorate("up");
  if (remedy.kind === "replace-host")
    return [say`give ${remedy.member} another host in the cluster file, and run ${up}`];
  if (remedy.kind !== "replace-disk") return undefined;
  return [
    say`set paths.${remedy.holds} of ${remedy.member} to a directory on another disk in the cluster file, and run ${up}`,
  ];
}

export function byVerbs(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  switch (remedy.kind) {
    case "start":
    case "restart":
      return [byHand`run ${quorate("up")}`];
    case "set-flags":
      return [byHand`set ${namesText(Object.entries(remedy.flags).map(settingText))} in the cluster file`];
    case "remove-flags":
      return [byHand`remove ${namesText(remedy.flags)} from the cluster file`];
    case "change-settings":
      return [byHand`${remedy.change} in the cluster file`];
    case "remove-variables": {
      const show = memberAt(site, remedy.member).origin?.showCommand;
      if (show === undefined) return undefined;
      return [byHand`\`${show}\` shows where the environment comes from: remove ${namesText(remedy.variables)} there`];
    }
    case "set-version":
      return [byHand`install on this host the version that ${quorate("status")} shows for the other members`];
    case "read-log":
      return [byHand`read the log with ${onMember(remedy.member, "logs")}`];
    case "add-member":
      return [byHand`run ${onMember(remedy.member, "up", "--move-aside")}, which keeps its data and adds it again`];
    // `up` does that as it adds the member.
    case "set-data-aside":
      return [];
    case "remove-member":
      return [say`take ${remedy.member} out of the cluster file, and run ${quorate("up")}`];
    case "promote-member":
      return [byHand`run ${quorate("recover")}, which promotes it`];
    case "replace-member":
      return [byHand`run ${onMember(remedy.member, "rebuild")}, which copies the data of the others`];
    case "recover":
      return [runWithout(remedy.gone ?? [], "recover")];
    case "restore": {
      const source = remedy.snapshot === undefined ? [] : ["--snapshot", remedy.snapshot];
      return [runWithout(site.access === "cluster-file" ? [] : (remedy.gone ?? []), "restore", ...source)];
    }
    case "renew-certificates":
    case "add-certificate-address":
    case "replace-ca":
      return certificateWay(remedy, site);
    default:
      return undefined;
  }
}

function runWithout(gone: readonly string[], ...args: readonly string[]): Remedy {
  const verb = quorate(...args);
  if (gone.length === 0) return byHand`run ${verb}`;
  const flags = gone.flatMap((name) => ["--gone", known(name, "MEMBER")]);
  const repair: Command = { ...line("quorate", ...args, ...flags), flags: verb.flags };
  const hosts = gone.length === 1 ? `the host of ${namesText(gone)} is` : `the hosts of ${namesText(gone)} are`;
  return say`make sure that ${hosts} switched off or destroyed, and run ${repair}`;
}

/** The name of a member that the file does not have is outside text. */
const onMember = (member: string, ...args: readonly string[]): Command => ({
  ...line("quorate", ...args, known(member, "MEMBER")),
  flags: "quorate",
});

/** The cluster file wants a unit where etcd's flag is a number of milliseconds. */
const settingText = ([flag, value]: readonly [string, string]): string =>
  `${flag}: ${value}${flag === "heartbeat-interval" || flag === "election-timeout" ? "ms" : ""}`;
