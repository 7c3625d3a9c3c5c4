/** Makes a start script's notes agree with the data that lies in a member's directory now. */
import type { HostAction } from "../../adapters/host/host.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import type { ScriptNote } from "../../cluster-file/start-script.ts";
import { questionFor } from "../observe/question.ts";
import { textOfNote } from "../observe/script-notes.ts";
import type { StepContext } from "./step.ts";

export interface WithNotes {
  readonly member: string;
  /** The step writes these first. */
  readonly notes?: readonly ScriptNote[];
  /** The notes get an ID that no member has, so that the script's `member update` fails. */
  readonly withholdsId?: true;
  /** The notes with the member's ID are removed instead, since the script fails on them. */
  readonly removesId?: true;
}

const noMember = "ffffffffffffffff";

/** @returns the step's title, with each note before it */
export function titleWithNotes({ notes = [], withholdsId, removesId }: WithNotes, title: string): string {
  const forId = withholdsId === true ? "write a placeholder to" : "write the member's ID to";
  const verbs = {
    nothing: "put back the empty file",
    "member-id": removesId === true ? "remove" : forId,
    "cluster-id": "write the cluster's ID to",
  };
  return [...notes.map(({ holds, path }) => `${verbs[holds]} ${path}`), title].join("; ");
}

/** @throws QuorateError E_CHANGED, E_HOST_* */
export async function putNotes(step: WithNotes, { spec, world }: StepContext): Promise<void> {
  const { member, notes = [], withholdsId, removesId } = step;
  const host = await world.host(member).observe(questionFor(spec, memberNamed(spec, member), []));
  if (host.reach === "unreachable") throw host.error;
  const { data } = host;
  if (data.kind !== "member")
    throw new QuorateError("E_CHANGED", `${member} has no WAL with the ID for its script's notes`, { where: member });
  const ids = withholdsId === true ? { ...data, memberId: noMember } : data;
  const actions = notes.map((note): HostAction => {
    const isRemoved = removesId === true && note.holds === "member-id";
    return { do: "put-note", path: note.path, text: isRemoved ? undefined : textOfNote(note, ids) };
  });
  await world.host(member).act(actions);
}
