/** Compares a member's current flags with those in quorate's unit, which the first change will apply as well. Pure. */
import { etcdArguments } from "../../engine/plan/etcd-arguments.ts";
import { settingValue } from "../../cluster-file/flags/kinds.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { lineOf } from "../../base/versions/versions.ts";
import { isDefault } from "../../engine/observe/defaults.ts";
import { commandLineFlags } from "../../engine/observe/flags.ts";
import { nameOf, valueOf, type InspectedMember } from "../connect/discovery/discovered-member.ts";

export interface Difference {
  readonly flag: string;
  /** undefined: not set, or the default. */
  readonly now: string | undefined;
  readonly later: string | undefined;
  readonly members: readonly string[];
}

/** Paths of certificate files. Different paths are not reported, only a flag that is added or removed. */
const places = /^(peer-)?(cert|key|trusted-ca)-file$/;

/** Not compared: etcd reads these flags only at its first start, or quorate's unit sets the same in another way. */
const silent = /^(initial-(?!corrupt)|discovery|name$|config-file$|data-dir$|wal-dir$|advertise-client-urls$)/;

export function differencesOf(spec: Spec, members: readonly InspectedMember[]): Difference[] {
  const found = new Map<string, Difference>();
  for (const live of members) {
    const name = nameOf(live);
    const member = spec.members.find((each) => each.name === name);
    if (member === undefined) continue;
    const later = commandLineFlags(etcdArguments(spec, member, live.version).slice(1));
    const names = [...new Set([...Object.keys(live.flags), ...Object.keys(later)])].filter(
      (flag) => !silent.test(flag),
    );
    for (const flag of names.sort()) {
      const now = plain(live, flag, valueOf(live.flags, flag));
      const then = plain(live, flag, later[flag]?.value);
      if (now === then || isImplied(live, flag)) continue;
      if (places.test(flag) && now !== undefined && then !== undefined) continue;
      const masked = (text: string | undefined): string | undefined => text?.replaceAll(member.address, "ADDRESS");
      const pair = { flag, now: masked(now), later: masked(then) };
      const key = JSON.stringify(pair);
      found.set(key, { ...pair, members: [...(found.get(key)?.members ?? []), name] });
    }
  }
  return [...found.values()].toSorted((a, b) => (a.flag < b.flag ? -1 : 1));
}

/** The value in its canonical spelling; undefined when it is etcd's default. */
function plain({ version }: InspectedMember, flag: string, value: string | undefined): string | undefined {
  if (value === undefined || isDefault(lineOf(version), flag, value)) return undefined;
  if (flag.startsWith("listen-"))
    return value.replaceAll("//localhost:", "//127.0.0.1:").split(",").toSorted().join(",");
  if (flag === "auto-compaction-retention" && /^\d+$/.test(value)) return `${value}h`;
  return settingValue(flag, value) ?? value;
}

/** With a trusted CA, etcd requires client certificates even without this flag. */
const isImplied = ({ flags }: InspectedMember, flag: string): boolean =>
  (flag === "client-cert-auth" && valueOf(flags, "trusted-ca-file") !== undefined) ||
  (flag === "peer-client-cert-auth" && valueOf(flags, "peer-trusted-ca-file") !== undefined);
