/** The settings that a plan changes: what each member runs with, against the last unit that the plan gives it. Pure. */
import type { Reachable } from "../../adapters/host/host.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { canonicalValue, flagsOfEtcd } from "../observe/drift.ts";
import { reachableHost } from "../observe/observation.ts";
import { changedSettings, overridesOf, settingsInText, shownValue, strayArguments } from "../observe/overrides.ts";
import { configIn } from "../observe/unit-command.ts";
import type { HazardContext } from "./hazards.ts";
import { presentUnit, unitsWrittenBy } from "./member-units.ts";
import type { Plan, SettingChange } from "./plan.ts";

type OwnChange = Omit<SettingChange, "members">;

interface Subject {
  readonly member: MemberSpec;
  readonly host: Reachable;
  /** The text of the member's new unit. */
  readonly unit: string;
  readonly version: string;
}

/** The plan names the version elsewhere. The others are quorate's own bookkeeping, or count only at the first start. */
const unlisted =
  /^(program|ExecStartPost=|\$QUORATE_CONFIG|\$ETCD_INITIAL_.*|--(initial-(cluster|advertise)|discovery).*|--config-file)$/;

export function withSettingChanges({ spec, observation, version }: HazardContext, plan: Plan): Plan {
  const steps = plan.stages.flatMap((stage) => stage.steps);
  const byValues = new Map<string, SettingChange>();
  const unknown: string[] = [];
  for (const member of spec.members) {
    const host = reachableHost(observation, member.name);
    const own = steps.filter((step) => step.member === member.name);
    const unit = unitsWrittenBy(own, member).at(-1);
    if (host === undefined || unit === undefined || configIn(unit) === undefined) continue;
    const changes = changesOf({ member, host, unit, version });
    if (changes === undefined) unknown.push(member.name);
    for (const change of changes?.filter(({ name }) => !unlisted.test(name)) ?? []) {
      const key = JSON.stringify(change);
      byValues.set(key, { ...change, members: [...(byValues.get(key)?.members ?? []), member.name] });
    }
  }
  const changed = [...byValues.values()].toSorted((a, b) => Number(a.name > b.name) - Number(a.name < b.name));
  return changed.length === 0 && unknown.length === 0 ? plan : { ...plan, settings: { changed, unknown } };
}

/** @returns undefined when the present settings are not known; nothing for a member that is new on its host */
function changesOf(subject: Subject): OwnChange[] | undefined {
  const { foreignStart, service } = subject.host;
  const present = presentUnit(subject);
  if (foreignStart?.running !== undefined || (present === undefined && foreignStart?.next !== undefined))
    return changesOfAdopted(subject);
  // An edit of the unit by hand has not reached a process that runs with the desired configuration.
  if (service.config === configIn(subject.unit)) return changesOfOwn(subject, subject.unit);
  if (service.config !== undefined && service.config !== configIn(present ?? "")) return undefined;
  if (present !== undefined) return changesOfOwn(subject, present);
  return service.state === "running" ? undefined : [];
}

function changesOfOwn({ member, host, unit, version }: Subject, present: string): OwnChange[] {
  const before = settingsInText(present);
  const after = settingsInText(unit);
  const strays = strayArguments(overridesOf(member, host, { text: present, version }));
  const ofUnits = changedSettings(present, unit).filter((name) => strays.every((stray) => stray.name !== name));
  return [
    ...ofUnits.map((name) => changeOf(name, before[name], after[name])),
    ...strays
      .filter(({ name, found }) => found !== after[name])
      .map(({ name, found }) => changeOf(name, found, after[name])),
  ];
}

/** Somebody else's unit spells values in its own way, and often repeats etcd's defaults. */
function changesOfAdopted({ host: { foreignStart }, unit, version }: Subject): OwnChange[] | undefined {
  const flags = flagsOfEtcd(foreignStart?.running ?? foreignStart?.next);
  // Only systemd can replace the specifiers that are left in a unit.
  if (flags === undefined || Object.values(flags).some(({ value }) => /%[A-Za-z]/.test(value))) return undefined;
  const after = settingsInText(unit);
  const wanted = Object.keys(after).flatMap((name) => (name.startsWith("--") ? [name.slice(2)] : []));
  return [...new Set([...Object.keys(flags), ...wanted])].flatMap((flag) => {
    const from = flags[flag]?.value;
    const to = after[`--${flag}`];
    const isSame = canonicalValue(flag, from, version) === canonicalValue(flag, to, version);
    return isSame ? [] : [changeOf(`--${flag}`, from, to)];
  });
}

const changeOf = (name: string, from: string | undefined, to: string | undefined): OwnChange => ({
  name,
  from: shownValue(name, from) ?? null,
  to: shownValue(name, to) ?? null,
});
