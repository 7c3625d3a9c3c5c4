/** Asks the hosts of the listed clients, as `status` does. Nobody waits for one beyond the deadline of a member's host. */
import type { Host } from "../../adapters/host/host.ts";
import { catalogue } from "../../base/errors/catalogue.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { ListedClient } from "../../cluster-file/clients/listed-client.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type {
  ClusterEvidence,
  ListedClientEvidence,
  SourceReport,
} from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { observeClients } from "../../engine/observe/clients/observe-clients.ts";
import { observe } from "../../engine/observe/observe.ts";
import { clientProblemsNow, type ClientProblem } from "../../engine/plan/clients/client-problems.ts";
import type { World } from "../../world/world.ts";
import {
  deadlineFor,
  hostDeadlineMs,
  hostWithDeadline,
  noGrace,
  withHostDeadline,
} from "../connect/machines/deadline.ts";

type OfClients = Pick<ClusterEvidence, "listedClients" | "sources">;

/**
 * @param isForRepair the clients are asked only once etcd is known to be healthy, so that none delays its repair
 * @returns the evidence of the members, with that of the clients
 */
export async function withListedClients(
  examining: Promise<ClusterEvidence>,
  site: { readonly spec: Spec; readonly world: World },
  {
    isForRepair = false,
    deadlineMs = hostDeadlineMs,
  }: { readonly isForRepair?: boolean | undefined; readonly deadlineMs?: number } = {},
): Promise<ClusterEvidence> {
  if (isForRepair && (await examining).verdict?.state !== "healthy") return examining;
  const [evidence, { listedClients, sources }] = await Promise.all([
    examining,
    examineClients(site.spec, site.world, deadlineMs).catch(unread),
  ]);
  return { ...evidence, listedClients, sources: [...evidence.sources, ...sources] };
}

async function examineClients(spec: Spec, given: World, deadlineMs: number): Promise<OfClients> {
  const world = withClientDeadline(withHostDeadline(spec, given, deadlineMs), deadlineMs);
  const [ofMembers, ofClients] = await Promise.all([observe(spec, world, []), observeClients({ spec, world })]);
  const problems = clientProblemsNow({ spec, observation: { ...ofMembers, ...ofClients } });
  const unseen = Object.entries(ofClients.clients?.hosts ?? {}).flatMap(([of, seen]): SourceReport[] =>
    seen.state === "unknown" ? [{ kind: "host", of, state: "failed", why: seen.why }] : [],
  );
  return { listedClients: problems.filter(({ code }) => code !== "E_CLIENT_UNSEEN").map(asEvidence), sources: unseen };
}

/** The evidence of etcd matters more than that of its clients. */
function unread(error: unknown): OfClients {
  if (!(error instanceof QuorateError)) throw error;
  return { sources: [{ kind: "host", of: "the listed clients", state: "failed", why: error.message }] };
}

function withClientDeadline(world: World, deadlineMs: number): World {
  const { clients } = world;
  if (clients === undefined) return world;
  const hosts = new Map<string, Host>();
  const hostOf = (client: ListedClient): Host => {
    const bounded =
      hosts.get(client.name) ??
      hostWithDeadline(clients.hostOf(client), deadlineFor([client.host], deadlineMs), noGrace);
    hosts.set(client.name, bounded);
    return bounded;
  };
  return Object.create(world, { clients: { value: Object.create(clients, { hostOf: { value: hostOf } }) } }) as World;
}

/** Other kinds of remedy could make `doctor --fix` take the finding for a fault of a member. */
function asEvidence({ client, code, message, expected, next, remedies }: ClientProblem): ListedClientEvidence {
  const isByHand = remedies?.every((remedy) => remedy.kind === "by-hand" || remedy.kind === "repeat") === true;
  return {
    client,
    code,
    message,
    edits: expected?.split("\n") ?? [],
    next: next ?? catalogue[code].next,
    ...(isByHand && { remedies }),
  };
}
