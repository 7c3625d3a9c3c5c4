/** Traces a member's start script on the files that a repair leaves, to see what it would do to the cluster. Pure. */
import { posix } from "node:path";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import type { OwnersStart, ScriptNote, StartScript } from "../../cluster-file/start-script.ts";
import { logFolder } from "../../data/salvage/folders.ts";
import { unknown, type Command } from "./flags.ts";
import { isNamedForId, isNotePath, joinedNotes } from "./script-notes.ts";
import type { FileAt, KnownFile } from "./shell/conditions.ts";
import { startsEtcd } from "./shell/programs.ts";
import { traceStart, type Surroundings, type Trace } from "./shell/trace.ts";

export interface ScriptedMember {
  readonly member: MemberSpec;
  /** undefined where etcd is started directly. An init container may still keep notes. */
  readonly start: OwnersStart | undefined;
  readonly notes: readonly ScriptNote[];
  /** What lies beside its data now, by directory. */
  readonly names: Readonly<Record<string, readonly string[]>>;
  readonly serves: boolean;
  /** Those of all members. */
  readonly clientUrls?: readonly string[];
}

/** These stand for texts that are not empty, and otherwise unknown. */
const someText = `text${unknown}`;
const notedId = `id${unknown}`;

export function foreseeScript(scripted: ScriptedMember): StartScript {
  const { member, start, serves } = scripted;
  const anyStart = traceAll(start, {});
  const named = anyStart.paths.filter((path) => isNamedForId(path) && isNotePath(member, path));
  const notes = joinedNotes(
    scripted.notes,
    named.map((path): ScriptNote => ({ path, holds: "member-id" })),
  );
  // A file that is no note may be lost with the data, or may stay.
  const fileAt = filesOf({ ...scripted, notes }, undefined);
  const repaired = traceAll(start, { fileAt });
  const restarted = traceAll(start, { fileAt: filesOf({ ...scripted, notes }, { kind: "file", text: someText }) });
  const changes = changesIn(repaired, member);
  const usual = serves ? changesIn(restarted, member) : [];
  const unread = repaired.unread.filter((word) => !isNotePath(member, word));
  const failsOnId = start?.failsOnId === true;
  const isOfUpdatingKind = start?.isKnown ?? (unread.length > 0 && notes.some(({ holds }) => holds === "member-id"));
  return {
    notes,
    changes,
    differsFromRestart: changes.some((change) => !usual.includes(change)),
    joinsByItself: changesIn(anyStart, member).some((change) => change.startsWith("member")),
    updatesMember: updatesIn(repaired, start, fileAt) ?? (isOfUpdatingKind && !failsOnId ? "perhaps" : "no"),
    ...(failsOnId && { failsOnId }),
    ...(hasUpdate(repaired) && !updatesBesideOne(scripted, fileAt) && { sparesSecondMember: true }),
    promotesMember: anyStart.commands.some((command) => memberVerbOf(command.arguments) === "promote"),
    needsDatabase: repaired.paths.some((path) => path.startsWith(`${member.paths.data}/member/snap/`)),
    unread: start?.isKnown === true ? [] : [...unread, ...(repaired.isCut ? ["a part that cannot be followed"] : [])],
  };
}

function traceAll(start: OwnersStart | undefined, surroundings: Surroundings): Trace {
  const traces = start?.commands.map((one) => traceStart(one, { ...surroundings, scripts: start.scripts })) ?? [];
  return {
    commands: traces.flatMap(({ commands }) => commands),
    unread: traces.flatMap(({ unread }) => unread),
    paths: traces.flatMap(({ paths }) => paths),
    survivesFailure: traces.some(({ survivesFailure }) => survivesFailure),
    isCut: traces.some(({ isCut }) => isCut),
  };
}

/** @param other what is taken for a file that lies beside the data now, and is no note */
function filesOf({ member, notes, names }: ScriptedMember, other: KnownFile | undefined): FileAt {
  const files = [`${member.paths.data}/member/snap/db`, `${logFolder(member)}/*.wal`];
  return (path) => {
    if (files.includes(path)) return { kind: "file", text: someText };
    if (files.some((file) => file.startsWith(`${path}/`))) return { kind: "directory", text: someText };
    const note = notes.find((one) => one.path === path);
    if (note !== undefined) return { kind: "file", text: note.holds === "nothing" ? "" : notedId };
    if (!isNotePath(member, path)) return undefined;
    const isThere = names[posix.dirname(path)]?.includes(posix.basename(path));
    if (isThere === undefined) return undefined;
    return isThere ? other : { kind: "absent" };
  };
}

/** The program may be a variable that only a run shows, so its arguments decide. */
function memberVerbOf(words: readonly string[]): string | undefined {
  const at = words.indexOf("member");
  return at >= 0 ? words[at + 1] : /\/cluster\/member\/(\w+)/.exec(words.join(" "))?.[1];
}

const changesIn = ({ commands }: Trace, member: MemberSpec): string[] => [
  ...new Set(commands.flatMap((command) => changeBy(command, member) ?? [])),
];

function changeBy({ arguments: words }: Command, { paths }: MemberSpec): string | undefined {
  const verb = memberVerbOf(words);
  if (verb === "add" || verb === "remove") return `member ${verb}`;
  if (startsEtcd(words)) return words.find((word) => /^--force-new-cluster(?:=true)?$/.test(word));
  const [program = "", ...args] = words;
  const hasData = (word: string): boolean =>
    /^\/\w/.test(word) && `${paths.data}/member/`.startsWith(`${word.replace(/\/+\*?$/, "")}/`);
  const removed = { rm: args, mv: args.slice(0, -1) }[/\b(rm|mv)$/.exec(program)?.[1] ?? ""];
  return removed?.some(hasData) === true ? `${posix.basename(program)} ${paths.data}` : undefined;
}

const isUpdate = (words: readonly string[]): boolean => memberVerbOf(words) === "update";

const hasUpdate = ({ commands }: Trace): boolean => commands.some((command) => isUpdate(command.arguments));

/** The script may also miss the answer of the one member that serves. */
const updatesBesideOne = ({ start, clientUrls: urls = [] }: ScriptedMember, fileAt: FileAt): boolean =>
  ([0, 1] as const).some((healthy) => hasUpdate(traceAll(start, { fileAt, health: { urls, healthy } })));

function updatesIn(trace: Trace, start: OwnersStart | undefined, fileAt: FileAt): "by-note" | "yes" | undefined {
  const updates = trace.commands.map((command) => command.arguments).filter(isUpdate);
  if (updates.length === 0) return undefined;
  const { survivesFailure } = traceAll(start, { fileAt, fails: isUpdate });
  return survivesFailure && updates.every((words) => words.includes(notedId)) ? "by-note" : "yes";
}
