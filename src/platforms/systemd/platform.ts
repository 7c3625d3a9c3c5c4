/** A systemd unit that is not quorate's. */
import { namesText } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { doubledMebibytes, restoreInPlace } from "../plain/data.ts";
import type { Platform } from "../platform.ts";
import { isInContainer, isInPod, isWrappedBy } from "../signs.ts";
import { memberAt, type Site, type SiteMember } from "../site.ts";
import { everyOf, inTurn, known, line, membersText, say, type Word } from "../words.ts";

export const systemd: Platform = {
  id: "systemd",
  name: "systemd",
  keeps: ["versions", "settings", "certificates", "nodes"],
  plans: "units",
  restartsWithoutData: true,
  // A unit that starts a container has other paths than its etcd.
  recognizes: ({ members }) =>
    members.some((member) => isWrappedBy(member, "systemd") && member.origin?.unit !== undefined) &&
    !members.some((member) => isInPod(member) || isInContainer(member)),
  translate,
};

/** Only the usual name says something about the other hosts. */
function unitOf({ origin }: SiteMember, { members }: Site): Word {
  const units = new Set(members.flatMap((member) => member.origin?.unit?.replace(/\.service$/, "") ?? []));
  return known(origin?.unit ?? (units.size === 1 && units.has("etcd") ? "etcd.service" : undefined), "UNIT");
}

function translate(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  const systemctl = (member: SiteMember, ...args: readonly string[]) =>
    say`on the host of ${member.name}, run ${line("systemctl", ...args, unitOf(member, site))}`;
  switch (remedy.kind) {
    // With Type=notify, a start would wait for a quorum.
    case "start":
      return everyOf(site, remedy.members).map((member) => systemctl(member, "start", "--no-block"));
    case "stop":
      return everyOf(site, remedy.members).map((member) => systemctl(member, "stop"));
    case "restart":
      return inTurn(site, remedy.members, (member) => systemctl(member, "restart"));
    case "change-settings":
      return inUnit(remedy.members, remedy.change, site);
    case "remove-variables":
      return inUnit([remedy.member], `remove ${namesText(remedy.variables)}`, site);
    case "raise-memory": {
      if (remedy.limitBytes === undefined) return undefined;
      const unit = unitOf(memberAt(site, remedy.member), site);
      const raise = line("systemctl", "set-property", unit, `MemoryMax=${doubledMebibytes(remedy.limitBytes)}M`);
      return [say`on the host of ${remedy.member}, double its limit with ${raise}`];
    }
    case "read-log": {
      const unit = unitOf(memberAt(site, remedy.member), site);
      return [say`on the host of ${remedy.member}, read its log with ${line("journalctl", "-n", "200", "-u", unit)}`];
    }
    case "restore":
      return restoreInPlace(remedy.snapshot, site);
    default:
      return undefined;
  }
}

function inUnit(names: readonly string[], change: string, site: Site): Remedy[] {
  const [first = { name: "" }] = everyOf(site, names);
  const show = line("systemctl", "cat", unitOf(first, site));
  return [
    say`in the settings of ${membersText(names)}, which ${show} shows or names, ${change}`,
    say`run ${line("systemctl", "daemon-reload")} there`,
  ];
}
