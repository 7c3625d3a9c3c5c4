/** Flags of running members → the settings of one cluster file, which apply to all members. Pure. */
import { settingsIn } from "../../engine/observe/settings-in-force.ts";
import type { Problem } from "../../engine/plan/plan.ts";
import { nameOf, type DiscoveredMember } from "../connect/discovery/discovered-member.ts";

/**
 * @param like the member whose settings apply to all; undefined: all members must have the same settings
 * @returns with a problem for each setting that differs: an error, or a warning when `like` decides
 */
export function settingsOf(
  members: readonly DiscoveredMember[],
  version: string,
  like: string | undefined,
): { settings: Readonly<Record<string, string>>; problems: Problem[] } {
  const each = members.map((member) => ({ name: nameOf(member), settings: settingsIn(member.flags, version) }));
  const names = [...new Set(each.flatMap(({ settings }) => Object.keys(settings)))].sort();
  const model = each.find(({ name }) => name === like) ?? each[0];
  const problems = names.flatMap((name): Problem[] => {
    const values = new Set(each.map(({ settings }) => settings[name]));
    if (values.size < 2) return [];
    const found = each.map((one) => `${one.name}: ${one.settings[name] ?? "not given"}`).join(", ");
    const message = `the members have different values of ${name}, and the file can say only one`;
    const severity = like === undefined ? "refuse" : "warn";
    const next =
      like === undefined
        ? "make them alike, or name the member to go by with --settings-of MEMBER"
        : `the members that differ from ${like} are restarted when the file is next applied`;
    return [{ code: "E_ADOPT_DIFFERS", member: undefined, message, severity, found, next }];
  });
  return { settings: model?.settings ?? {}, problems };
}
