/**
 * The actions of drills. `data` is the member's data directory: its process is the etcd that has the database open. A
 * host has the undo of a fault before the fault, in a process that outlasts the connection. For a container, that is a
 * privileged helper.
 */
import type { HostAction } from "../action.ts";

export interface PeerAddress {
  /** An IP address or a name. undefined: every address. */
  readonly address: string | undefined;
  readonly port: number;
}

/** The connections of a member that a cut drops. */
export interface PeerTraffic {
  /** Those that it dials. */
  readonly dialled: readonly PeerAddress[];
  /** Those that it accepts; empty for a cut in one direction. */
  readonly accepted: readonly PeerAddress[];
  /** Its own peer port, which tells its table from that of another cluster. */
  readonly port: number;
}

export type FaultAction =
  /**
   * The host does `undo` by itself after that time, also when the connection has ended. A later call replaces an earlier
   * one. The answer is whether one was pending.
   */
  | {
      readonly do: "schedule-undo";
      readonly undo: readonly HostAction[];
      readonly seconds: number;
      readonly answer?: (wasPending: boolean) => void;
    }
  /** Do the pending undo now, or drop it. Without one, nothing happens. */
  | { readonly do: "undo-now" | "cancel-undo" }
  /** Fail with E_DRILL_PLACE where the member's process, the cut or the undo is out of reach. Changes nothing. */
  | {
      readonly do: "try-fault";
      readonly data: string;
      readonly traffic?: PeerTraffic | undefined;
      readonly undo: readonly HostAction[];
    }
  /** CONT without a process is no failure. */
  | { readonly do: "signal"; readonly signal: "KILL" | "STOP" | "CONT"; readonly data: string }
  /** The kernel stops dropping after that time, even if "mend-peers" never comes. */
  | { readonly do: "cut-peers"; readonly data: string; readonly traffic: PeerTraffic; readonly seconds: number }
  | { readonly do: "mend-peers"; readonly data: string; readonly port: number }
  /** Undo "move-aside", unless `path` has new data. */
  | { readonly do: "move-back"; readonly path: string; readonly from: string }
  /** From a privileged helper, with the engine's client on its machine. */
  | {
      readonly do: "start-container" | "try-container";
      readonly program: "docker" | "podman";
      readonly container: string;
    };
