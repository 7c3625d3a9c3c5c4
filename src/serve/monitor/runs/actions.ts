/** What an operator starts from the page. */
import { withAccess } from "../../../world/access.ts";
import { setTimeout as pause } from "node:timers/promises";
import { QuorateError } from "../../../base/errors/errors.ts";
import { messageOf } from "../problems.ts";
import type { Action, Prepared, RunKind } from "../state.ts";
import type { Acceptance } from "../views.ts";
import type { Watched } from "../watched.ts";
import { backup } from "./backup-tasks.ts";
import { fixCommand, fixTask } from "./fix-task.ts";
import { apply, defragment, drill } from "./goal-tasks.ts";
import { rehearsalCommand, rehearsalTask } from "./rehearsal-task.ts";
import { inOwnWorld, runTask, type PlannedTask, type Task } from "./task.ts";

interface Kind {
  readonly command: string;
  readonly task: Task;
}

const actions: Readonly<Record<Exclude<Action, "rehearse" | "apply">, Kind>> = {
  defragment: { command: "quorate defrag", task: defragment },
  backup: { command: "quorate backup", task: backup },
  drill: { command: "quorate drill", task: drill },
};

function kindOf(watched: Watched, action: RunKind, accepted: Acceptance = {}): Kind {
  if (action === "fix") return { command: fixCommand, task: fixTask(watched, accepted) };
  if (action === "apply") return { command: "quorate up", task: apply(watched) };
  return action === "rehearse" ? { command: rehearsalCommand, task: rehearsalTask(watched) } : actions[action];
}

export async function prepare(watched: Watched, action: RunKind): Promise<Prepared> {
  const { connection, text } = watched.demandFile();
  const { task } = kindOf(watched, action);
  return {
    action,
    ...(await withAccess(() => inOwnWorld(watched, connection, (cluster) => task.plan(cluster, text)))),
  };
}

export async function perform(
  watched: Watched,
  action: RunKind,
  { digest, who, ...accepted }: { readonly digest: string; readonly who: string } & Acceptance,
): Promise<{ run: string }> {
  const { command, task } = kindOf(watched, action, accepted);
  function consent(planned: PlannedTask): void {
    if (planned.digest === digest) return;
    const next = "review the new plan";
    throw new QuorateError("E_CHANGED", "this is no longer the plan that was shown; nothing was changed", { next });
  }
  const run = await new Promise<string>((started, reject) => {
    runTask(watched, task, `${command} (serve: ${who})`, { consent, started }).then(
      // A rejection has no effect once the run has started.
      ({ message }) => reject(new QuorateError("E_REFUSED", message)),
      (error: unknown) => {
        watched.log("warn", `${command}: ${messageOf(error)}`);
        reject(error);
      },
    );
  });
  // The first event is announced before it is on the disk.
  const isWritten = async (): Promise<boolean> =>
    watched.asking(async (cluster) => (await (await cluster.ledger()).read(run)).includes("\n")).catch(() => false);
  for (let tries = 0; tries < 250 && !(await isWritten()); tries += 1) await pause(20);
  watched.wake("runs");
  return { run };
}
