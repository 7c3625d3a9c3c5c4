/** Faults of a simulated host. */
import type { FakeMachine } from "../fake/fake-machine.ts";

export interface HostFault {
  readonly label: string;
  inject(machine: FakeMachine): void;
  resolve(machine: FakeMachine): void;
}

export const losesPower = (label: string): HostFault => ({
  label,
  inject: (machine) => machine.powerOff(),
  resolve: (machine) => machine.powerOn(),
});

/** The host is unreachable, and the lock is released because its connection ended. */
export const cutOff = (label: string): HostFault => ({
  label,
  inject(machine) {
    machine.reachable = false;
    machine.lock = undefined;
  },
  resolve(machine) {
    machine.reachable = true;
  },
});
