/** The actions of drills on a fake machine. Its timers never fire, and a freeze or a cut leaves no trace. */
import type { FaultAction, HostAction } from "../../src/adapters/host/host.ts";
import type { FakeMachine } from "./fake-machine.ts";

type Actions = {
  readonly [K in FaultAction["do"]]: (machine: FakeMachine, action: FaultAction & { do: K }) => void;
};

const pending = new WeakMap<FakeMachine, readonly HostAction[]>();

export const faultActions = (perform: (machine: FakeMachine, action: HostAction) => void): Actions => ({
  "schedule-undo"(machine, { undo, answer }) {
    answer?.(pending.has(machine));
    pending.set(machine, undo);
  },
  "undo-now"(machine) {
    for (const action of pending.get(machine) ?? []) perform(machine, action);
    pending.delete(machine);
  },
  "cancel-undo": (machine) => void pending.delete(machine),
  signal({ supervisor, kubelet }, { signal }) {
    if (signal !== "KILL") return;
    if (kubelet === undefined) supervisor.stop();
    else kubelet.crash();
  },
  "move-back"(machine, { path, from }) {
    if (!machine.files.isFolder(path)) perform(machine, { do: "move-aside", path: from, to: path });
  },
  "try-fault": () => undefined,
  "cut-peers": () => undefined,
  "mend-peers": () => undefined,
  "start-container": () => undefined,
  "try-container": () => undefined,
});
