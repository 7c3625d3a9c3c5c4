import { withMember } from "../observe/facts.ts";
import { bringBack, returnable } from "./drop-ins.ts";
import { unlinking } from "./put-links.ts";
import type { StepBase, StepKind } from "./step.ts";
import { writable } from "./needs.ts";

/** Remove a member from its host, with its unit and data, also those of an adopted one. Only `quorate destroy` plans it. */
export interface RemoveFiles extends StepBase<"remove-files"> {
  /** undefined when no member is left there: a unit of that name is then not this cluster's. */
  readonly unit: string | undefined;
  readonly paths: readonly string[];
  /** The `paths` that hold data. */
  readonly data: readonly string[];
  /** Versions whose release folders are among the paths. */
  readonly releases: readonly string[];
  /** Targets of quorate's links there, by path. */
  readonly links?: Readonly<Record<string, string>> | undefined;
  /** Drop-ins that quorate set aside when it replaced the unit; they are restored. */
  readonly dropIns?: readonly string[] | undefined;
}

const removed = ({ paths, links = {} }: RemoveFiles): string[] => [...paths, ...Object.keys(links)];

export const removeFiles: StepKind<RemoveFiles> = {
  kind: "remove-files",
  risk: "data",
  sign: () => "-",
  actsOn: "host",
  needs: () => writable("data", "unit", "certificates", "binaries", "state"),
  guardedBy: ["host"],
  clearsHost: true,
  removes: removed,
  timeoutMs: 60_000,
  title(step) {
    const { length } = removed(step);
    return `delete the member's files, including its ${step.unit === undefined ? "" : "unit and "}data (${length} path${length === 1 ? "" : "s"})`;
  },
  final: () => "everything named here",
  guard(step, now) {
    if (now.members[step.member]?.process !== "up") return undefined;
    return { code: "E_REFUSED", message: `${step.member} still runs` };
  },
  effect(step, now) {
    const before = now.members[step.member];
    const gone = {
      trust: "none",
      unit: "absent",
      enabled: "no",
      data: "absent",
      marker: "no",
      markedElsewhere: undefined,
      list: undefined,
    } as const;
    return withMember(now, step.member, {
      ...gone,
      releases: without(before?.releases ?? {}, step.releases),
      directories: without(before?.directories ?? {}, step.paths),
      process: "stopped",
      links: undefined,
      setAside: undefined,
    });
  },
  run: ({ member, unit, paths, data, links, dropIns = [] }, { world, hostOf }) =>
    world
      .host(member)
      .act([
        ...(unit === undefined ? [] : [{ do: "disable", unit } as const]),
        ...unlinking(links),
        ...paths.map((path) => ({ do: "remove" as const, path, data: data.includes(path) })),
        ...bringBack(paths[0] ?? "", returnable(paths[0] ?? "", dropIns, hostOf(member))),
        { do: "reload-units" },
      ]),
};

const without = <T>(all: Readonly<Record<string, T>>, removed: readonly string[]): Record<string, T> =>
  Object.fromEntries(Object.entries(all).filter(([key]) => !removed.includes(key)));
