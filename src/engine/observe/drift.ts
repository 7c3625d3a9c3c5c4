/** How a member that quorate did not start differs from the cluster file, setting by setting. Pure. */
import { settingValue } from "../../cluster-file/flags/kinds.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { EtcdStart, Reachable } from "../../adapters/host/host.ts";
import { lineOf } from "../../base/versions/versions.ts";
import { isDefault } from "./defaults.ts";
import type { MemberFacts } from "./facts.ts";
import type { Flags } from "./flags.ts";
import { settingsIn } from "./settings-in-force.ts";
import { flagsOfStart } from "./member-start.ts";

type Values = Readonly<Record<string, string>>;
export type ConfigFacts = Pick<MemberFacts, "config" | "adopted" | "drift">;

/** The configuration of a process that neither quorate started nor an adoption accepted. No digest equals it. */
export const drifted = "drifted";

/** etcd reads these flags only at its first start. */
const bootstrapFlag = /^(initial-(cluster|advertise)|discovery|config-file$)/;

/** @returns undefined when the command is not etcd itself, or its configuration file could not be read */
export const flagsOfEtcd = (start: EtcdStart | undefined): Flags | undefined =>
  start?.arguments[0]?.endsWith("etcd") === true ? flagsOfStart(start) : undefined;

/**
 * The facts of a member with this cluster's marker, corrected by what its process and its unit really set. A member that
 * differs has another configuration than the desired one, so the usual rules give it quorate's unit.
 * @param accepted what the member marker says
 * @param version of the member's etcd, which decides the default values
 */
export function driftFacts(spec: Spec, host: Reachable, accepted: ConfigFacts, version: string): ConfigFacts {
  const { running, next } = host.foreignStart ?? {};
  const flags = flagsOfEtcd(running ?? next);
  const differing = flags === undefined ? [] : settingChanges(spec, flags, version);
  const drift = [...differing, ...pendingChanges(host, version)];
  // While a unit starts, its process may still be systemd.
  const isKnown = running !== undefined && (flags !== undefined || host.service.state === "running");
  const facts = withDrift(accepted, drift.length === 0 ? undefined : drift);
  return {
    ...facts,
    ...(isKnown && accepted.config === "" && { config: drifted }),
    ...(drift.length > 0 && { drift }),
  };
}

/** The accepted configuration does not count while a setting differs. */
export function withDrift({ config, adopted }: ConfigFacts, drift: MemberFacts["drift"]): ConfigFacts {
  const marked = (digest: string): string => (drift === undefined || digest === "" ? digest : `${drifted}-${digest}`);
  return { config: marked(config), ...(adopted && { adopted: { ...adopted, config: marked(adopted.config) } }) };
}

function settingChanges(spec: Spec, flags: Flags, version: string): string[] {
  const found = settingsIn(flags, version);
  return differences(found, spec.etcd.settings, version).map(({ name, from, to }) => `${name}: ${from} → ${to}`);
}

/** What the next start by the old unit would change, because its files were edited after the process had started. */
export function pendingChanges({ foreignStart }: Reachable, version: string): string[] {
  const running = flagsOfEtcd(foreignStart?.running);
  const next = flagsOfEtcd(foreignStart?.next);
  if (running === undefined || next === undefined) return [];
  return differences(valuesOf(running), valuesOf(next), version)
    .filter(({ name }) => !bootstrapFlag.test(name))
    .map(({ name, from, to }) => `${name}: stays ${from}, though the files of its old unit now have ${to}`);
}

const valuesOf = (flags: Flags): Values =>
  Object.fromEntries(Object.entries(flags).map(([name, { value }]) => [name, value]));

interface Change {
  readonly name: string;
  readonly from: string;
  readonly to: string;
}

/** One spelling for each value of a flag; "default" for etcd's own, and where the flag is not set. */
export const canonicalValue = (name: string, written: string | undefined, version: string): string =>
  written === undefined || isDefault(lineOf(version), name, written)
    ? "default"
    : (settingValue(name, written) ?? written);

function differences(before: Values, after: Values, version: string): Change[] {
  const canonical = (name: string, written: string | undefined): string => canonicalValue(name, written, version);
  return Object.keys({ ...before, ...after })
    .toSorted()
    .map((name) => ({ name, from: canonical(name, before[name]), to: canonical(name, after[name]) }))
    // Only systemd can replace the specifiers that are left in a unit.
    .filter(({ from, to }) => from !== to && !/%[A-Za-z]/.test(`${from} ${to}`));
}
