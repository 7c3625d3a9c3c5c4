/** Drop-ins of a unit that quorate did not write. If they stayed, systemd would apply them to quorate's unit. */
import { posix } from "node:path";
import type { HostAction, HostObservation } from "../../adapters/host/host.ts";

/** Disable drop-ins: rename the files in the unit's own folder, and mask those of a package or of several units. */
export function setAside(unitPath: string, dropIns: readonly string[]): HostAction[] {
  const hidden = hiding(unitPath, dropIns);
  const folder = { do: "make-directory", path: `${unitPath}.d`, mode: "0755", owner: "root", group: "root" } as const;
  return [
    ...renamed(unitPath, dropIns).map(({ path, aside }) => ({ do: "move-aside", path, to: aside }) as const),
    ...(hidden.length === 0 ? [] : [folder]),
    ...hidden.map((path) => ({ do: "link", path, target: "/dev/null" }) as const),
  ];
}

export const bringBack = (unitPath: string, dropIns: readonly string[]): HostAction[] => [
  ...renamed(unitPath, dropIns).map(({ path, aside }) => ({ do: "move-aside", path: aside, to: path }) as const),
  // `systemctl edit` may have put the operator's own file in the place of such a link.
  ...hiding(unitPath, dropIns).map((path) => ({ do: "swap-link", path, from: "/dev/null" }) as const),
];

/** The drop-ins that can return. One stays aside if the operator has made a new one with its name. */
export function returnable(unitPath: string, dropIns: readonly string[], host: HostObservation | undefined): string[] {
  const present = host?.reach === "reachable" ? (host.ownStart?.dropIns ?? []).map(({ path }) => path) : [];
  return dropIns.filter((path) => posix.dirname(path) !== `${unitPath}.d` || !present.includes(path));
}

/** Whether a drop-in is for this unit. Those in service.d apply to every service of the host, and are kept. */
export const ofThisUnit = (path: string): boolean => posix.basename(posix.dirname(path)) !== "service.d";

const renamed = (unitPath: string, dropIns: readonly string[]): { path: string; aside: string }[] =>
  dropIns
    .filter((path) => posix.dirname(path) === `${unitPath}.d`)
    .map((path) => ({ path, aside: `${path}.before-quorate` }));

/** Links to /dev/null in the unit's own folder take precedence over other files of that name (systemd.unit(5)). */
const hiding = (unitPath: string, dropIns: readonly string[]): string[] =>
  dropIns
    .filter((path) => posix.dirname(path) !== `${unitPath}.d`)
    .map((path) => `${unitPath}.d/${posix.basename(path)}`);
