/** Finds the notes that start scripts keep beside the members' data. Pure. */
import { posix } from "node:path";
import type { Reachable } from "../../adapters/host/host.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import type { NotesByMember, ScriptNote } from "../../cluster-file/start-script.ts";
import { reachableHost, type Observation } from "./observation.ts";

type Ids = Readonly<Record<"clusterId" | "memberId", string>>;

export function textOfNote({ holds, isDecimal }: ScriptNote, { clusterId, memberId }: Ids): string {
  if (holds === "nothing") return "";
  return BigInt(`0x${holds === "member-id" ? memberId : clusterId}`).toString(isDecimal === true ? 10 : 16);
}

/** Such a file is empty or outdated after a start that has failed. */
export const isNamedForId = (path: string): boolean => /member[-_.]?id$/i.test(path);

function notesOn({ besideData, data }: Reachable): ScriptNote[] {
  return Object.entries(besideData?.texts ?? {}).flatMap(([path, text]): ScriptNote[] => {
    const kinds = (["member-id", "cluster-id"] as const).flatMap((holds): ScriptNote[] => [
      { path, holds },
      { path, holds, isDecimal: true },
    ]);
    const fitting = kinds.find((note) => data.kind === "member" && textOfNote(note, data) === text.replace(/^0+/, ""));
    if (fitting !== undefined) return [fitting];
    if (isNamedForId(path)) return [{ path, holds: "member-id", ...(/^\d{17}/.test(text) && { isDecimal: true }) }];
    return text === "" ? [{ path, holds: "nothing" }] : [];
  });
}

/** Of several notes at one path, the first with an ID counts. */
export function joinedNotes(...lists: readonly (readonly ScriptNote[])[]): ScriptNote[] {
  const all = lists.flat().toSorted((a, b) => Number(a.holds === "nothing") - Number(b.holds === "nothing"));
  return all
    .filter((note) => all.find(({ path }) => path === note.path) === note)
    .toSorted((a, b) => a.path.localeCompare(b.path, "en"));
}

/** A member that serves has all the notes that it needs. Any other may have lost some, so its record stays. */
export function knownNotes(
  members: readonly MemberSpec[],
  observation: Pick<Observation, "hosts" | "etcd">,
  recorded: NotesByMember,
): NotesByMember {
  const entries = members.map(({ name }): [string, readonly ScriptNote[]] => {
    const host = reachableHost(observation, name);
    const earlier = recorded[name] ?? [];
    if (host?.besideData === undefined) return [name, earlier];
    const endpoint = observation.etcd[name];
    // One without a key may have just bootstrapped an empty cluster.
    const isComplete = endpoint?.state === "serving" && endpoint.status.revision > 1n;
    const { texts } = host.besideData;
    const kept = isComplete ? earlier.filter(({ path }) => path in texts) : earlier;
    return [name, joinedNotes(kept, notesOn(host))];
  });
  return Object.fromEntries(
    Object.entries({ ...recorded, ...Object.fromEntries(entries) }).filter(([, notes]) => notes.length > 0),
  );
}

/** An empty file beside a member that is down may be an order for one start, which must not come back later. */
export function notesToRecord(known: NotesByMember, recorded: NotesByMember, etcd: Observation["etcd"]): NotesByMember {
  const entries = Object.entries(known).map(([name, notes]): [string, ScriptNote[]] => {
    const isLasting = ({ holds, path }: ScriptNote): boolean =>
      holds !== "nothing" || etcd[name]?.state === "serving" || (recorded[name] ?? []).some((one) => one.path === path);
    return [name, notes.filter(isLasting)];
  });
  return Object.fromEntries(entries.filter(([, notes]) => notes.length > 0));
}

/** A member whose own notes were never seen gets those that all the others have, since they run the same script. */
export function notesFor(member: MemberSpec, known: NotesByMember): ScriptNote[] {
  const [first = [], ...rest] = Object.entries(known).map(([name, notes]) =>
    notes.flatMap(
      (note) =>
        [note, { ...note, path: note.path.replaceAll(name, member.name) }].findLast(({ path }) =>
          isNotePath(member, path),
        ) ?? [],
    ),
  );
  const shared = first.filter((note) => rest.every((notes) => notes.some(({ path }) => path === note.path)));
  return (known[member.name] ?? shared).filter(({ path }) => isNotePath(member, path));
}

export const isNotePath = ({ paths }: MemberSpec, path: string): boolean =>
  paths.noteDirectories?.includes(posix.dirname(path)) === true && /^\.?\w[\w.-]*$/.test(posix.basename(path));
