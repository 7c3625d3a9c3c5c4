/** The stages that bring the listed clients and kubeadm's ConfigMap up to date. */
import { isApiServer } from "../../../cluster-file/clients/listed-client.ts";
import { isPaused, type ClientFacts } from "../../observe/clients/client-facts.ts";
import { tlsParts, type EtcdFlags } from "../../observe/clients/etcd-flags.ts";
import { equal, type Facts } from "../../observe/facts.ts";
import { runningQuorum } from "../../observe/quorum.ts";
import type { ProposedStage } from "../request.ts";
import { besideBalancers, endpointsForClients, nextUpdate, type UpdateScope, type UpdateStep } from "./next-update.ts";
import { clientsIn, seenIn, type ClientScene, type ClientWithFacts } from "./scene.ts";
import { interruptionBy, objectionToUpdate } from "./objections.ts";
import { isLoopback } from "../../../cluster-file/address.ts";
import { hostsIn } from "../../observe/clients/aliases.ts";

/** The update of a client, unless it would do harm, or no quorum could make the client ready again. */
export function safeUpdate(
  scene: ClientScene,
  listed: ClientWithFacts,
  now: Facts,
  scope: UpdateScope = "everything",
): UpdateStep | undefined {
  const step = nextUpdate(scene, listed, now, scope);
  if (step === undefined) return undefined;
  if (scope === "restored") return step.kind === "restart-client" && interruptionBy(scene, step) ? undefined : step;
  const needsQuorum = scope === "everything" || step.kind === "restart-client";
  if (needsQuorum && runningQuorum(now).spare < 0) return undefined;
  return objectionToUpdate(scene, listed, step, now) === undefined ? step : undefined;
}

/** Files go to all hosts at once. Restarts come one at a time, and first for those that are not ready anyway. */
export function stageOfUpdates(steps: readonly UpdateStep[], now: Facts): ProposedStage | undefined {
  const quiet = steps.filter(({ kind }) => kind === "update-client");
  if (quiet.length > 0) return { title: "deliver the clients' files", steps: quiet };
  const next = steps.find(({ member }) => now.clients?.[member]?.isReady === false) ?? steps[0];
  return next && { title: `restart ${next.member}`, steps: [next] };
}

export type ClientRule = (scene: ClientScene, now: Facts) => ProposedStage | undefined;

export const updateClients =
  (scope: UpdateScope, isMeant: (own: ClientFacts) => boolean = () => true): ClientRule =>
  (scene, now) => {
    const meant = clientsIn(scene.spec, now).filter(({ own }) => isMeant(own));
    const steps = meant.flatMap((listed) => safeUpdate(scene, listed, now, scope) ?? []);
    return stageOfUpdates(steps, now);
  };

export const pauseApiServers: ClientRule = ({ spec }, now) => ({
  title: "stop the API servers",
  steps: clientsIn(spec, now)
    .filter(({ client, own }) => isApiServer(client) && ["started", "partly-paused"].includes(own.state))
    .map(({ client }) => ({ kind: "pause-client", member: client.name })),
});

export const resumeApiServers: ClientRule = ({ spec }, now) => ({
  title: "bring the API servers back",
  steps: clientsIn(spec, now)
    .filter(({ own }) => isPaused(own))
    .map(({ client }) => ({ kind: "resume-client", member: client.name })),
});

export const updateConfigMap =
  (scope: UpdateScope): ClientRule =>
  (scene, now) => {
    const { externalEtcd } = now;
    const nodes = clientsIn(scene.spec, now).filter(({ own }) => own.source === "manifest" && own.state === "started");
    const current = nodes.filter((one) => !one.own.obstacle && nextUpdate(scene, one, now, scope) === undefined);
    const ready = current.filter(({ own }) => own.isReady);
    const candidates = ready.length === 0 && scope === "restored" ? current : ready;
    const [first, ...standIns] = candidates.flatMap(({ client }) => {
      const server = seenIn(scene, client.name)?.server;
      return server === undefined ? [] : [{ member: client.name, server }];
    });
    const node = candidates.find(({ client }) => client.name === first?.member);
    if (externalEtcd === undefined || first === undefined || node === undefined) return undefined;
    const from = externalEtcd === "unread" ? undefined : externalEtcd;
    const to = externalFor(scene, node, endpointsForClients(scene, now, scope), now);
    if (equal(from, to)) return undefined;
    const step = { kind: "write-external-etcd", ...first, standIns, from, to } as const;
    return { title: "update kubeadm's configuration", steps: [step] };
  };

/** The ConfigMap keeps its own balancers. If it could not be read, it gets the settings of the node's manifest. */
function externalFor(
  { seen }: ClientScene,
  { own }: ClientWithFacts,
  members: readonly string[],
  now: Facts,
): EtcdFlags {
  const { external, memberUrls, hosts } = seen;
  const present = external !== undefined && "endpoints" in external ? external : undefined;
  if (present === undefined) return own.flags ?? { endpoints: members };
  const delivered = Object.values(hosts).flatMap((one) => ("delivered" in one && one.delivered.flags?.endpoints) || []);
  const clients = Object.values(now.clients ?? {});
  const aliases = clients.flatMap(({ uses }) => uses.aliases ?? []).map(({ url }) => url);
  // Loopback means something else on each node, so it stays only where a node is seen to have a balancer there.
  const isOfMember = (url: string): boolean =>
    [...memberUrls, ...delivered, ...aliases].includes(url) ||
    (hostsIn([url]).some(isLoopback) && !clients.some((client) => client.balancers.includes(url)));
  const balancers = present.endpoints.filter((url) => !isOfMember(url));
  const [ca, cert, key] = tlsParts.map((part) => own.flags?.[part] ?? present[part]);
  return { endpoints: besideBalancers(members, present.endpoints, balancers), ca, cert, key };
}
