/** What systemd would make of a unit's files and specifiers. Pure. */
import { onSystemd, serviceSection } from "../../../adapters/host/places/systemd/unit-file.ts";
import type { Supervisor } from "./discovered-member.ts";

/** The files that have the values of `%m` and `%H` (systemd.unit(5), "Specifiers"). */
export const specifierFiles = { machineId: "/etc/machine-id", hostName: "/proc/sys/kernel/hostname" } as const;

/** @param texts content of the host's files, by path @returns values by letter */
function hostSpecifiers(texts: Readonly<Record<string, string>>): Record<string, string> {
  const machineId = texts[specifierFiles.machineId]?.trim();
  const hostName = texts[specifierFiles.hostName]?.trim();
  return {
    ...(machineId !== undefined && { m: machineId }),
    ...(hostName !== undefined && { H: hostName, l: hostName.replace(/\..*/, "") }),
  };
}

export type UnitSupervisor = Extract<Supervisor, { kind: "unit" }>;

/** The unit's file, and then its drop-ins. */
export const filesOf = ({ fact }: UnitSupervisor): string[] =>
  [fact.path, ...fact.dropIns].filter((path) => path !== "");

export function sectionOf(
  unit: UnitSupervisor,
  texts: Readonly<Record<string, string>>,
): ReturnType<typeof serviceSection> {
  const { name } = unit;
  const present = filesOf(unit).flatMap((path) => texts[path] ?? []);
  const [prefix = name, instance = ""] = name.split("@");
  const ofUnit = { p: prefix, i: instance, N: name, n: `${name}.service` };
  const ofHost = { t: "/run", S: "/var/lib", E: "/etc", ...hostSpecifiers(texts) };
  return onSystemd(serviceSection(present, { ...ofUnit, ...ofHost }), unit.fact.systemd);
}
