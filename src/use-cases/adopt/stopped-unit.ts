/** What systemd would make of a unit's specifiers, for a member that has no process to show it. Pure. */

/** The files that have the values of `%m` and `%H` (systemd.unit(5), "Specifiers"). */
export const specifierFiles = { machineId: "/etc/machine-id", hostName: "/proc/sys/kernel/hostname" } as const;

/** @param texts content of the host's files, by path @returns values by letter */
export function hostSpecifiers(texts: Readonly<Record<string, string>>): Record<string, string> {
  const machineId = texts[specifierFiles.machineId]?.trim();
  const hostName = texts[specifierFiles.hostName]?.trim();
  return {
    ...(machineId !== undefined && { m: machineId }),
    ...(hostName !== undefined && { H: hostName, l: hostName.replace(/\..*/, "") }),
  };
}
