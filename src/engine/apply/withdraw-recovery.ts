/** Takes back what a failed recovery has written on the hosts. The survivor is stopped, or still has its old data. */
import type { HostAction } from "../../adapters/host/host.ts";
import { reachableHost } from "../observe/observation.ts";
import type { NoteRecovery } from "../steps/note-recovery.ts";
import { putText } from "../steps/put-text.ts";
import type { FailedRun } from "./way-back.ts";
import type { World } from "../../world/world.ts";
import type { CopyData } from "../steps/copy-data.ts";

/** @param isExchanged the survivor's record says that its data may be the new one */
export async function withdrawRecovery(
  run: FailedRun,
  { member, note, copies }: CopyData,
  isExchanged: boolean,
  world: World,
): Promise<void> {
  const { steps, observation } = run;
  const notes = steps.filter((step) => step.kind === "note-recovery").filter(({ record }) => record.phase === "begun");
  const exchanges = isExchanged ? (steps.find((step) => step.kind === "remove-others")?.exchanges ?? []) : [];
  function withdrawal(file: NoteRecovery): HostAction {
    const text = reachableHost(observation, file.member)?.texts[file.path];
    return text === undefined ? { do: "remove", path: file.path } : putText({ ...file, mode: "0644", text });
  }
  // The new data is staged again, so that after a kill the same command goes on with the recovery.
  await world.host(member).act([
    ...exchanges
      .flatMap(({ staged }) => [staged, `${staged}/moving`])
      .map((path): HostAction => ({
        do: "make-directory",
        path,
        mode: "0700",
        owner: note.owner,
        group: note.group,
      })),
    putText(note),
    ...exchanges.toReversed().map((one): HostAction => ({ do: "return-data", ...one, undone: `${one.staged}/new` })),
  ]);
  const formed = run.formed ?? (await world.ledger.formed());
  if (formed !== undefined) await world.ledger.recordFormed({ ...formed, recovery: run.formed?.recovery });
  await Promise.all(notes.map((file) => world.host(file.member).act([withdrawal(file)])));
  await world.host(member).act([
    ...exchanges.map(({ staged, aside }): HostAction => ({
      do: "move-aside",
      path: staged,
      to: `${aside}-undone`,
    })),
    ...[note.path, ...copies.map(({ to }) => to)].map((path): HostAction => ({ do: "remove", path })),
  ]);
}
