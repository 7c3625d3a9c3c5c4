/** The facts about a listed client. Sets of CAs are joined as in `Facts`. */
import type { ClientRecord } from "../../../adapters/records/ledger.ts";
import type { Facts } from "../facts.ts";
import type { SeenClient } from "./client-observation.ts";
import type { ClientObstacle, FlannelNetwork } from "./client-settings.ts";
import type { EtcdFlags } from "./etcd-flags.ts";

export interface ClientFacts {
  readonly state: SeenClient["state"] | "unknown";
  readonly isReady: boolean;
  /** If it is not ready, it may only need some more time. */
  readonly isStarting: boolean;
  /** Its process has loaded other settings or files than its next start would. */
  readonly isStale: boolean;
  /** The settings of its next start; undefined when they are unknown. */
  readonly flags: EtcdFlags | undefined;
  /** They are in a manifest that quorate edits, in quorate's own file, or in a unit that it leaves alone. */
  readonly source: "manifest" | "delivered" | "owner";
  readonly files: DeliveredFiles;
  /** What a new connection of it would use. While its host is down, this is from the records. */
  readonly uses: ClientUse;
  /** Its endpoints that lead to no single member. */
  readonly balancers: readonly string[];
  /** The members on its host whose units its own unit needs. With `isBound`, it cannot run while that one restarts. */
  readonly requires: readonly { readonly member: string; readonly isBound: boolean }[];
  /** The running units that depend on its unit, and that its restart leaves alone. */
  readonly dependents: readonly string[];
  /** The units that its restart would stop or restart all the same. */
  readonly interrupts: readonly string[];
  readonly network?: FlannelNetwork | undefined;
  readonly obstacle: ClientObstacle | undefined;
}

/** quorate's files on the host. A part is undefined when its file is missing. */
export interface DeliveredFiles {
  /** The digest of the settings, and the endpoints in them. */
  readonly settings?: { readonly digest: string; readonly endpoints: readonly string[] } | undefined;
  readonly cas?: string | undefined;
  readonly certificate?: ClientCredentials | undefined;
}

export type ClientUse = Omit<ClientRecord, "name">;

export type ClientCredentials = NonNullable<ClientRecord["certificate"]>;

/** Stands for a CA or an issuer that is missing, or that is none of this cluster's. */
export const noCa = "none";

export const noCredentials: ClientCredentials = { issuer: noCa, user: "", names: [], state: "fit" };

export function withClient(facts: Facts, name: string, change: Partial<ClientFacts>): Facts {
  const before = facts.clients?.[name];
  return before === undefined ? facts : { ...facts, clients: { ...facts.clients, [name]: { ...before, ...change } } };
}

export const isPaused = ({ state }: ClientFacts): boolean => state === "paused" || state === "partly-paused";
