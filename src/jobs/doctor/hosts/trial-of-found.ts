/** The files of a member that was found, and their reader, for a trial of edits. Pure. */
import { isCutOff } from "../../../adapters/host/places/systemd/environment-file.ts";
import { distance } from "../../../cluster-file/text/nearest.ts";
import type { DefinitionFile, FileForm } from "../../../engine/observe/settings/edits/in-memory.ts";
import type { Trial } from "../../../engine/observe/settings/edits/trial.ts";
import type { FoundMember } from "../../connect/discovery/find-member.ts";
import { filesOf } from "../../connect/discovery/stopped-unit.ts";
import { hasOwnUnit } from "../../connect/machines/on-machine.ts";

/** @returns undefined unless its definition is in files, and all of them were read whole */
export function trialOfFound({ member, observed, definition }: FoundMember): Trial | undefined {
  // quorate would write its own unit again.
  if (hasOwnUnit(member)) return undefined;
  const { supervisor, sources, scripts, container } = member;
  if (definition === undefined || !observed.root || (supervisor.kind !== "unit" && supervisor.kind !== "static-pod"))
    return undefined;
  const { texts, read } = definition;
  const own = supervisor.kind === "unit" ? filesOf(supervisor) : [supervisor.path];
  if (own.length === 0 || own.some((path) => !texts[path])) return undefined;
  const ofScripts = [...(scripts?.start.scripts?.keys() ?? [])];
  const formOf = (path: string, text: string): FileForm => {
    if (own.includes(path)) return supervisor.kind === "unit" ? "unit" : "manifest";
    if (ofScripts.includes(path) || text.startsWith("#!")) return "script";
    return isNamed(path, /Env\w*File=-?(\S+)|--env-file[= ](\S+)/g) ? "variables" : "configuration";
  };
  // The usual files were read anyway, and one of them may be meant by a path with a slip.
  const isNamed = (path: string, pattern: RegExp): boolean =>
    [...own, ...sources].some((file) =>
      [...(texts[file] ?? "").matchAll(pattern)].some(([, one, other]) => distance(one ?? other ?? "", path) <= 2),
    ) ||
    (sources.includes(path) && /^\s*[A-Z_]+=/m.test(texts[path] ?? "") && !/^[a-z-]+:/m.test(texts[path] ?? ""));
  const meant = Object.keys(texts).filter((path) => isNamed(path, /Env\w*File=-?(\S+)/g));
  const files = [...new Set([...own, ...sources, ...ofScripts, ...meant])].flatMap((path): DefinitionFile[] => {
    const text = texts[path];
    return text === undefined ? [] : [{ path, text, form: formOf(path, text) }];
  });
  if (files.some(({ text }) => isCutOff(text))) return undefined;
  return {
    files,
    read: (some) => {
      const { environmentFault, ...rest } = read({
        ...texts,
        ...Object.fromEntries(some.map(({ path, text }) => [path, text])),
      });
      return { definition: rest.definition, mounts: rest.mounts, missingFile: environmentFault?.path };
    },
    version: undefined,
    starts: [],
    addresses: container?.ownNetwork === undefined && observed.addresses.length > 0 ? observed.addresses : undefined,
    hasFile: {},
    places: [],
  };
}
