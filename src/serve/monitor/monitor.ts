/** The resident part of `quorate serve`, as an interface. `open-monitor.ts` implements it. */
import type { Connection } from "../../cluster-file/connection.ts";
import type { Openers } from "../../jobs/watch/open-cluster.ts";
import type { MonitorSettings } from "./settings.ts";
import type {
  Change,
  ClusterState,
  Examination,
  HealingState,
  History,
  Prepared,
  RunKind,
  RunRow,
  RunView,
} from "./state.ts";

export interface Monitor {
  /** Sorted by ID. From memory, like `get` and `history`. */
  list(): readonly ClusterState[];
  get(id: string): ClusterState | undefined;
  history(id: string): History | undefined;
  /** From memory. It has log lines and names of keys. */
  examination?(id: string): Examination | undefined;
  /** Asks for an examination, which starts as soon as its pace allows. @throws QuorateError E_USAGE for an unknown ID */
  examine?(id: string): void;
  /** @returns a function that ends the subscription */
  subscribe(listener: (change: Change) => void): () => void;
  /** Up to 50 runs, newest first. @param before only runs that are older than this one */
  runs(id: string, before?: string): Promise<readonly RunRow[]>;
  /** undefined when there is no such cluster or run. */
  run(id: string, run: string): Promise<RunView | undefined>;
  /** Observe and plan; changes nothing. @throws QuorateError E_USAGE for an unknown ID, and the errors of planning */
  prepare(id: string, action: RunKind): Promise<Prepared>;
  /**
   * Plan again and start the run. Resolves as soon as the run is in the journal; `run` shows how it goes on.
   * @param who for the lock and the journal, such as "operator from 127.0.0.1"
   * @param acceptsLoss for a fix that has `loses`
   * @param acceptsNoAuth for a fix that has `disablesAuth`
   * @throws QuorateError E_CHANGED when the plan has another digest, E_REFUSED, E_LOCKED; nothing was changed then
   */
  perform(
    id: string,
    action: RunKind,
    digest: string,
    who: string,
    acceptsLoss?: boolean,
    acceptsNoAuth?: boolean,
  ): Promise<{ readonly run: string }>;
  /**
   * Keep healing from starting an action; one that runs goes on.
   * @param forMs undefined: until `resume`
   * @throws QuorateError E_USAGE for an unknown ID, and for a cluster without a file
   */
  pause?(id: string, who: string, forMs?: number): Promise<HealingState>;
  resume?(id: string, who: string): Promise<HealingState>;
  /** Runs end after their current stage. */
  close(): Promise<void>;
}

export interface MonitorOptions extends Openers {
  readonly settings: MonitorSettings;
  /** Relative paths of the settings start here. */
  readonly cwd: string;
  /** For variables in cluster files, and for notification commands. */
  /** Folder for what must survive a restart. */
  readonly stateDir: string;
  /** A cluster that no file describes. It is observed instead of `settings.clusters`. */
  readonly connection?: Connection | undefined;
  /** The flags of `serve` that name keys and password files, for advised commands. */
  readonly keyWords?: readonly string[] | undefined;
  readonly log: Log;
}

/** The message may contain text of hosts. */
export type Log = (line: {
  readonly level: "info" | "warn" | "error";
  readonly cluster?: string;
  readonly message: string;
}) => void;
