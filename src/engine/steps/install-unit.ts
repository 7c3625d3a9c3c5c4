import { digestOf } from "../../base/files/digest.ts";
import { withMember, type Facts, type MemberFacts } from "../observe/facts.ts";
import type { HostAction } from "../../adapters/host/host.ts";
import { setAside } from "./drop-ins.ts";
import { putText, type TextFile } from "./put-text.ts";
import type { StepBase, StepKind } from "./step.ts";
import { filesIn, machine, trust } from "./needs.ts";
import { putVariables, type WithVariables } from "./put-variables.ts";
import type { Spec } from "../../cluster-file/spec.ts";

export interface UnitFile extends TextFile, WithVariables {
  /** Drop-ins of the unit that this file replaces; they are set aside. */
  readonly dropIns?: readonly string[] | undefined;
  /** The unit that it replaces may be the owner's, so a copy is kept beside it. */
  readonly keepsCopy?: true | undefined;
}

/** What a unit must do to the one that the member had at its adoption. */
export const inPlaceOf = (adopted: MemberFacts["adopted"]): Pick<UnitFile, "dropIns" | "keepsCopy"> => ({
  dropIns: adopted?.dropIns,
  ...(adopted !== undefined && { keepsCopy: true }),
});

/** Write the systemd unit (or run script) of a member that does not run, or that runs with the same configuration. */
export interface InstallUnit extends UnitFile, StepBase<"install-unit"> {
  readonly unit: string;
}

export const installUnit: StepKind<InstallUnit> = {
  kind: "install-unit",
  risk: "none",
  actsOn: "host",
  needs: () => [machine, trust, ...filesIn("unit")],
  // No part of a host has the digests of files.
  changes: ({ variableFiles }) => (variableFiles === undefined ? ["process"] : undefined),
  writes: ({ path, text }) => [{ path, text }],
  removes: ({ dropIns = [] }) => dropIns,
  timeoutMs: 20_000,
  title: ({ path, dropIns = [] }) => `write ${path} and enable it${dropIns.length > 0 ? " (drop-ins set aside)" : ""}`,
  effect: (step, now) => withUnit(step.member, step, now),
  run: (step, { spec, world }) => world.host(step.member).act(installing(step.unit, step, spec)),
};

/** The facts with this unit on the member's host. Every observation calls this, so the digest of a unit is cached. */
export function withUnit(member: string, file: UnitFile, now: Facts): Facts {
  const unit = digests.get(file) ?? digestOf(file.text);
  digests.set(file, unit);
  return withMember(now, member, { unit, enabled: "yes" });
}
const digests = new WeakMap<UnitFile, string>();

/** Actions that write the unit and make the supervisor read it. */
export const installing = (unit: string, file: UnitFile, spec: Spec): HostAction[] => [
  ...putVariables(file, spec),
  ...(file.keepsCopy === true
    ? [{ do: "keep-unit", path: file.path, to: `${file.path}.before-quorate` } as const]
    : []),
  ...setAside(file.path, file.dropIns ?? []),
  putText(file),
  { do: "reload-units" },
  { do: "enable", unit },
];
