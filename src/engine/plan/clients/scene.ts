/** What the rules for listed clients need besides the facts. */
import type { ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { ClientFacts } from "../../observe/clients/client-facts.ts";
import type { ClientsObservation, SeenClient } from "../../observe/clients/client-observation.ts";
import type { Facts } from "../../observe/facts.ts";
import type { Observation } from "../../observe/observation.ts";
import { casIn, includesAll } from "../../observe/trusted-cas.ts";
import type { TlsOutlook } from "../connections/simulate.ts";
import type { PlanRequest } from "../request.ts";
import { clientPortsOf, type ClientPort } from "./access.ts";

export interface ClientChoices {
  /**
   * What a plan does with the listed clients. "update-without-pause" does not restart the only ready API server, and
   * "leave" only reports. Default: "update".
   */
  readonly clients?: "update" | "update-without-pause" | "leave" | undefined;
  /** The balancers of the listed clients have the members of the cluster file, so the last old one may go. */
  readonly balancerUpdated?: boolean | undefined;
}

export interface ClientScene {
  readonly spec: Spec;
  readonly observation: Observation;
  readonly seen: ClientsObservation;
  /** The facts of the observation, before any step. */
  readonly observed: Facts;
  readonly choices: ClientChoices & Partial<Pick<PlanRequest, "downtime" | "dropOldCa">>;
  /** The members' client ports when the facts are these. */
  readonly portsAt: (facts: Facts) => readonly ClientPort[];
  /** Whether the key of the CA that signs is on this machine. */
  readonly canIssue: (facts: Facts) => boolean;
}

interface Sight {
  readonly spec: Spec;
  readonly observation: Observation;
  readonly facts: Facts;
  readonly outlook?: TlsOutlook | undefined;
}

/** @returns undefined when no listed client was observed */
export function clientSceneOf(sight: Sight, choices: ClientScene["choices"]): ClientScene | undefined {
  const { spec, observation, facts, outlook } = sight;
  if (observation.clients === undefined) return undefined;
  const ca = spec.tls?.ca;
  const { desired = [] } = observation.trustAnchors ?? {};
  return {
    spec,
    observation,
    seen: observation.clients,
    observed: facts,
    choices,
    portsAt: clientPortsOf(spec, observation, facts),
    canIssue: ({ signing }) =>
      outlook?.canSign[includesAll(desired, casIn(signing)) ? "desired" : "former"] ??
      (ca?.kind === "own" || ca?.key !== undefined),
  };
}

export interface ClientWithFacts {
  readonly client: ListedClient;
  readonly own: ClientFacts;
}

/** The listed clients, without those of another etcd. */
export const clientsIn = ({ clients = [] }: Spec, now: Facts): ClientWithFacts[] =>
  clients.flatMap((client) => {
    const own = now.clients?.[client.name];
    return own === undefined || own.obstacle?.usesOtherEtcd === true ? [] : [{ client, own }];
  });

/** @returns undefined when the client's host has not answered */
export function seenIn({ seen }: ClientScene, name: string): SeenClient | undefined {
  const host = seen.hosts[name];
  return host?.state === "unknown" ? undefined : host;
}
