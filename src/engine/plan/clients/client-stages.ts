/** The stages that bring the listed clients and kubeadm's ConfigMap up to date. */
import { isApiServer } from "../../../cluster-file/clients/listed-client.js";
import { isPaused, type ClientFacts } from "../../observe/clients/client-facts.js";
import { tlsParts, type EtcdFlags } from "../../observe/clients/etcd-flags.js";
import { equal, type Facts } from "../../observe/facts.js";
import { runningQuorum } from "../../observe/quorum.js";
import { effectOf } from "../../steps/kinds.js";
import type { ProposedStage } from "../request.js";
import {
  besideBalancers,
  endpointsForClients,
  nextUpdate,
  otherApiServers,
  type UpdateScope,
  type UpdateStep,
} from "./next-update.js";
import { isServed, reachOf } from "./reach.js";
import { clientsIn, type ClientScene, type ClientWithFacts } from "./scene.js";

/** Why a client must not get its update now; undefined when it may. */
export function objectionToUpdate(
  scene: ClientScene,
  { client, own }: ClientWithFacts,
  step: UpdateStep,
  now: Facts,
): string | undefined {
  if (own.state === "absent") return undefined;
  const pauses = step.kind === "restart-client" && isOnlyReady(scene, { client, own }, now);
  if (pauses && scene.choices.clients === "update-without-pause") return "it is the only ready API server";
  const before = reachOf(scene, client, now);
  const after = reachOf(scene, client, effectOf(step, now));
  const [, obstacle] = Object.entries(after.obstacles).find(([member]) => !(member in before.obstacles)) ?? [];
  if (obstacle !== undefined && isServed(before)) return `with the new files, ${obstacle}`;
  return isServed(before) && !isServed(after) ? "no member serves at its new endpoints yet" : undefined;
}

export const isOnlyReady = ({ spec }: ClientScene, { client, own }: ClientWithFacts, now: Facts): boolean =>
  isApiServer(client) && own.isReady && !otherApiServers(spec, client.name, now).some((other) => other.own.isReady);

/** The update of a client, unless it would do harm, or no quorum could make the client ready again. */
export function safeUpdate(
  scene: ClientScene,
  listed: ClientWithFacts,
  now: Facts,
  scope: UpdateScope = "everything",
): UpdateStep | undefined {
  const step = nextUpdate(scene, listed, now, scope);
  if (step === undefined || scope === "restored") return step;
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
    const node = current.find(({ own }) => own.isReady) ?? (scope === "restored" ? current[0] : undefined);
    const seen = node && scene.seen.hosts[node.client.name];
    const server = seen?.state === "unknown" ? undefined : seen?.server;
    if (externalEtcd === undefined || node === undefined || server === undefined) return undefined;
    const from = externalEtcd === "unread" ? undefined : externalEtcd;
    const to = externalFor(scene, node, endpointsForClients(scene, now, scope));
    if (equal(from, to)) return undefined;
    const step = { kind: "write-external-etcd", member: node.client.name, server, from, to } as const;
    return { title: "update kubeadm's configuration", steps: [step] };
  };

/** The ConfigMap keeps its own balancers. If it could not be read, it gets the settings of the node's manifest. */
function externalFor({ seen }: ClientScene, { own }: ClientWithFacts, members: readonly string[]): EtcdFlags {
  const { external, memberUrls, hosts } = seen;
  const present = external !== undefined && "endpoints" in external ? external : undefined;
  if (present === undefined) return own.flags ?? { endpoints: members };
  const delivered = Object.values(hosts).flatMap((one) => ("delivered" in one && one.delivered.flags?.endpoints) || []);
  const balancers = present.endpoints.filter((url) => ![...memberUrls, ...delivered].includes(url));
  const [ca, cert, key] = tlsParts.map((part) => own.flags?.[part] ?? present[part]);
  return { endpoints: besideBalancers(members, present.endpoints, balancers), ca, cert, key };
}
