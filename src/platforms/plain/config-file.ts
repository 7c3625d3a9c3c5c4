/** With --config-file, etcd ignores all other flags and its variables. So a setting has to be changed in that file. */
import { namesText } from "../../base/errors/advice.ts";
import type { Remedy, RemedyOf } from "../../base/errors/remedy.ts";
import { tlsKeys } from "../../cluster-file/flags/tls-keys.ts";
import { membersAt, type Site, type SiteMember } from "../site.ts";
import { membersText, say } from "../words.ts";

type FlagChange = RemedyOf<"set-flags"> | RemedyOf<"remove-flags">;

/** @returns undefined unless the remedy changes flags of a member that is known to have such a file */
export function inConfigFile(remedy: Remedy, site: Site): Remedy[] | undefined {
  if (remedy.kind !== "set-flags" && remedy.kind !== "remove-flags") return undefined;
  const members = membersAt(site, remedy.members);
  const withFile = members.filter(({ configFile }) => configFile !== undefined);
  if (withFile.length === 0) return undefined;
  const others = namesOf(members.filter((member) => !withFile.includes(member)));
  const [path, ...otherPaths] = new Set(withFile.map(({ configFile }) => configFile?.path));
  const file = path === undefined || otherPaths.length > 0 ? "file" : `file ${path}`;
  const whose = membersText(others.length === 0 ? remedy.members : namesOf(withFile));
  const edit = say`in the configuration ${file} of ${whose}, ${changeText(remedy)}`;
  return others.length === 0 ? [edit] : [edit, forMembers(remedy, others)];
}

const namesOf = (members: readonly SiteMember[]): string[] => members.map(({ name }) => name);

/** Without the remedy's condition, which its steps get anyway. */
const forMembers = ({ kind, flags }: FlagChange, members: readonly string[]): Remedy =>
  kind === "set-flags" ? { kind, flags, members } : { kind, flags, members };

function changeText({ kind, flags }: FlagChange): string {
  if (kind === "remove-flags") return `remove ${namesText(flags.map((flag) => keyText(flag, "")))}`;
  return `set ${namesText(Object.entries(flags).map(([flag, value]) => keyText(flag, `: ${value}`)))}`;
}

function keyText(flag: string, ending: string): string {
  const key = flag.replace(/^peer-/, "");
  if (!tlsKeys.includes(key)) return `"${flag}${ending}"`;
  return `"${key}${ending}" under ${key === flag ? "client" : "peer"}-transport-security`;
}
