/** The flags that the next start of one of quorate's own units gets, with what its drop-ins change. Pure. */
import type { Reachable } from "../../../adapters/host/host.js";
import type { MemberSpec } from "../../../cluster-file/spec.js";
import type { Flags } from "../../../engine/observe/flags.js";
import { startOf, type MemberStart } from "../../../engine/observe/member-start.js";
import { hidden, overridesOf, type Override } from "../../../engine/observe/overrides.js";
import { flagsWhere } from "../../../engine/observe/settings/of-command.js";

export function startWithDropIns(member: MemberSpec, host: Reachable): MemberStart | undefined {
  const start = startOf(member, host);
  const text = host.texts[member.paths.unit];
  if (start?.version === undefined || text === undefined) return start;
  const { next } = overridesOf(member, host, { text, version: start.version });
  if (next.some(hidesAllFlags)) return { ...start, flags: {}, hasAllFlags: false };
  const ofFlags = next.filter(({ name }) => name.startsWith("--"));
  const kept = flagsWhere(start.flags, (flag) => ofFlags.every(({ name }) => name !== `--${flag}`));
  const isAnyUnknown =
    ofFlags.some(({ found }) => found === hidden) || next.some(({ name }) => name === "EnvironmentFile=");
  return { ...start, flags: { ...kept, ...flagsSetBy(ofFlags) }, hasAllFlags: start.hasAllFlags && !isAnyUnknown };
}

/** A configuration file replaces all flags, and another program may pass on any. */
const hidesAllFlags = ({ name, kind }: Override): boolean =>
  name === "--config-file" || (name === "program" && kind === "vital");

const flagsSetBy = (overrides: readonly Override[]): Flags =>
  Object.fromEntries(
    overrides.flatMap(({ name, found, isByCommand }) =>
      found === undefined || found === hidden
        ? []
        : [[name.slice(2), { value: found, source: isByCommand ? "command line" : "environment" }]],
    ),
  );
