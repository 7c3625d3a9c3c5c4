/** A change of settings in the spelling that each member has them in: flags, variables or a configuration file. */
import { namesText } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { settingKind } from "../../cluster-file/flags/kinds.ts";
import { variableOf } from "../../cluster-file/flags/lines.ts";
import { parseDuration } from "../../cluster-file/quantities.ts";
import type { SeenMember, Setting } from "./check.ts";
import { namesOf } from "./target.ts";

/** By name without dashes: the new value, or undefined to remove the setting. */
export type Change = Readonly<Record<string, string | undefined>>;

type Spelling = Pick<Setting, "source" | "file">;

/** etcd exits when a flag and a variable set the same. A new setting goes where the member has its data directory. */
const spellingOf = ({ settings }: SeenMember, name: string): Spelling =>
  settings?.flags[name] ?? settings?.flags["data-dir"] ?? { source: "command line" };

export function settingText(name: string, value: string | undefined, { source }: Spelling): string {
  if (source === "command line") return value === undefined ? `--${name}` : `--${name}=${value}`;
  if (source === "environment") return value === undefined ? variableOf(name) : `${variableOf(name)}=${value}`;
  if (value === undefined) return `the line ${name}`;
  return `"${name}: ${source === "configuration file" ? inFileSpelling(name, value) : value}"`;
}

/** In etcd's configuration file, a duration is a number of nanoseconds. */
function inFileSpelling(name: string, value: string): string {
  const milliseconds = settingKind(name) === "duration" && !/^\d+$/.test(value) ? parseDuration(value) : undefined;
  return milliseconds === undefined ? value : String(Math.round(milliseconds * 1_000_000));
}

function changeText(member: SeenMember, change: Change): string {
  const parts = Object.entries(change).map(([name, value]) => {
    const spelling = spellingOf(member, name);
    const place = spelling.file === undefined ? "" : ` in ${spelling.file}`;
    return `${value === undefined ? "remove" : "set"} ${settingText(name, value, spelling)}${place}`;
  });
  return namesText(parts);
}

const inChart: Remedy = {
  kind: "by-hand",
  words: ["make the same change in the chart's values, so that an upgrade keeps it"],
  if: "a chart has made the pods",
  isOnce: true,
};

/** The change, and a restart of one member at a time. Members that need the same change share one step. */
export function changeSettings(members: readonly SeenMember[], changeOf: (member: SeenMember) => Change): Remedy[] {
  const byText = new Map<string, string[]>();
  for (const member of members) {
    const text = changeText(member, changeOf(member));
    if (text !== "") byText.set(text, [...(byText.get(text) ?? []), member.name]);
  }
  if (byText.size === 0) return [];
  return [
    ...[...byText].map(([change, names]): Remedy => ({ kind: "change-settings", members: names, change })),
    ...(members.some(({ isPod }) => isPod === true) ? [inChart] : []),
    { kind: "restart", members: namesOf(members) },
  ];
}

/**
 * etcd replays nothing that a Raft snapshot covers, and with `snapshot-count: 1` it takes one at once.
 * @param more another change, which the same restart makes
 */
export const withFreshLog = (members: readonly SeenMember[], more?: (member: SeenMember) => Change): Remedy[] => [
  ...changeSettings(members, (member) => ({ ...more?.(member), "snapshot-count": "1" })),
  ...changeSettings(members, ({ settings }) => ({ "snapshot-count": settings?.flags["snapshot-count"]?.value })),
];
