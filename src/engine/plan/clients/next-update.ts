/** The step that brings one listed client up to date with the cluster as it is at some stage. */
import { digestOf } from "../../../base/files/digest.ts";
import { settingsFileText } from "../../../cluster-file/clients/every-kind.ts";
import { isApiServer } from "../../../cluster-file/clients/listed-client.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { noCa, type ClientFacts } from "../../observe/clients/client-facts.ts";
import { isSameSet, type EtcdFlags } from "../../observe/clients/etcd-flags.ts";
import { equal, factsAbout, type Facts } from "../../observe/facts.ts";
import { isVoter } from "../../observe/quorum.ts";
import { casIn, includesAll } from "../../observe/trusted-cas.ts";
import { pathsWrittenBy } from "../../steps/deliver-to-client.ts";
import type { RestartClient } from "../../steps/restart-client.ts";
import type { ClientUpdate, UpdateClient } from "../../steps/update-client.ts";
import { isServed, reachOf, servingPorts } from "./reach.ts";
import { clientsIn, seenIn, type ClientScene, type ClientWithFacts } from "./scene.ts";
import { consumersFor } from "./flannel-prefix.ts";

export type UpdateStep = UpdateClient | RestartClient;

/** "certificate" leaves the endpoints and the user alone, since the cluster file may have edits that are not applied. */
export type UpdateScope = "everything" | "certificate" | "restored";

/** @returns undefined when nothing is to be done, or can be */
export function nextUpdate(
  scene: ClientScene,
  { client, own }: ClientWithFacts,
  now: Facts,
  scope: UpdateScope = "everything",
): UpdateStep | undefined {
  if (own.state === "unknown" || own.obstacle !== undefined) return undefined;
  const { name: member, paths } = client;
  const user = scope === "certificate" ? (own.files.certificate?.user ?? client.user) : client.user;
  const pair = needsPair(scene, { client: { ...client, user }, own }, now) ? user : undefined;
  const changes: ClientUpdate =
    scope === "certificate"
      ? { member, paths, user: own.files.settings && pair, writesCas: false, editsManifest: false, probes: [] }
      : { member, paths, user: pair, ...settingsUpdate(scene, { client, own }, now, scope, pair !== undefined) };
  const update: ClientUpdate =
    changes.user !== undefined && keepsKey(scene, { client, own }) ? { ...changes, keepsKey: true } : changes;
  if (!needsRestart({ client, own }, update, scope))
    return pathsWrittenBy(update, "").length === 0 ? undefined : { kind: "update-client", ...update, probes: [] };
  const putsBack = isServed(reachOf(scene, client, now));
  // A restore has stopped the API anyway, and a client that is cut off serves nobody for long.
  const mayPause = !isApiServer(client) || scene.choices.downtime === true || scope === "restored" || !putsBack;
  const relieved = mayPause ? [] : otherApiServers(scene.spec, member, now).map((other) => other.client.name);
  const { interrupts } = own;
  const dependents = own.dependents.filter((unit) => !interrupts.includes(unit));
  return {
    kind: "restart-client",
    ...update,
    relieved,
    putsBack,
    ...(dependents.length > 0 && { dependents }),
    ...(interrupts.length > 0 && { interrupts }),
  };
}

/** A key that this cluster has certified and not revoked stays, where sudo would record a new one. */
function keepsKey(scene: ClientScene, { client, own }: ClientWithFacts): boolean {
  const { issuer = noCa, state } = own.files.certificate ?? {};
  return (
    seenIn(scene, client.name)?.logsInput === true && state !== "revoked" && (issuer !== noCa || state === "expired")
  );
}

/** Those that are meant to run. One whose host does not answer is among them. */
export const otherApiServers = (spec: Spec, name: string, now: Facts): ClientWithFacts[] =>
  clientsIn(spec, now).filter(
    ({ client, own }) => client.name !== name && isApiServer(client) && ["started", "unknown"].includes(own.state),
  );

/** The endpoints of another etcd that an API server dials with the same certificate flags. */
export const foreignOverrides = ({ seen }: ClientScene, { uses }: ClientFacts): string[] =>
  uses.overrides
    .flat()
    .filter((url) => !url.startsWith("http:") && !seen.memberUrls.includes(url))
    .filter((url) => uses.aliases?.some((alias) => alias.url === url) !== true);

/** That etcd is only known to accept the present issuer and user, and to be covered by the present CAs. */
function allowedByOverrides(scene: ClientScene, listed: ClientWithFacts, now: Facts): Record<"cas" | "pair", boolean> {
  const { cas = noCa, certificate } = listed.own.uses;
  if (foreignOverrides(scene, listed.own).length === 0) return { cas: true, pair: true };
  return {
    cas: includesAll(casIn(now.trusted), casIn(cas)),
    pair: certificate?.user === listed.client.user && certificate.issuer === now.signing,
  };
}

const needsPair = (scene: ClientScene, listed: ClientWithFacts, now: Facts): boolean =>
  scene.canIssue(now) && lackOfPair(scene, listed, now) !== undefined;

/** Why a client is to get a new certificate, if there is a key to sign it with. "due": its present one still serves. */
export function lackOfPair(scene: ClientScene, listed: ClientWithFacts, now: Facts): "due" | "unfit" | undefined {
  if (scene.spec.tls === undefined) return undefined;
  const { state, issuer, user } = listed.own.files.certificate ?? {};
  const isRight = issuer === now.signing && user === listed.client.user;
  if ((isRight && state === "fit") || !allowedByOverrides(scene, listed, now).pair) return undefined;
  return isRight && state === "due" ? "due" : "unfit";
}

function settingsUpdate(
  scene: ClientScene,
  { client, own }: ClientWithFacts,
  now: Facts,
  scope: UpdateScope,
  getsPair: boolean,
): Omit<ClientUpdate, "member" | "paths" | "user"> {
  const { spec } = scene;
  const { ca, cert, key } = client.paths;
  const members = endpointsForClients(scene, now, scope);
  const endpoints = inPresentOrder(members, own.files.settings?.endpoints);
  const tls = spec.tls && { ca, cert, key };
  const consumers = consumersFor(scene, own, scope === "restored");
  const { prefix, prefixFollowsFile = false } = own.network ?? {};
  const changesPrefix = prefixFollowsFile && own.source === "delivered" && prefix !== consumers.flannelPrefix;
  const text = settingsFileText(client.kind, {
    spec: { ...spec, consumers },
    endpoints,
    tls,
    login: undefined,
    scope: undefined,
  });
  const allowed = allowedByOverrides(scene, { client, own }, now);
  const inManifest: EtcdFlags = {
    ...own.flags,
    endpoints: besideBalancers(members, own.flags?.endpoints ?? [], own.balancers),
    ...(tls && allowed.cas && { ca }),
    ...(tls && allowed.pair && (getsPair || own.files.certificate !== undefined) && { cert, key }),
  };
  const to = { manifest: inManifest, delivered: { endpoints, ...tls }, owner: own.flags }[own.source];
  const flags = to === undefined || equal(to, own.flags) ? undefined : { from: own.flags, to };
  const serving = own.state === "started" ? servingPorts(scene, now).flatMap(({ urls }) => urls) : [];
  // Open connections keep their user. The time of the CAs' file shows the need for a restart, also after a kill.
  const changesUser = getsPair && own.files.certificate?.user !== client.user;
  return {
    settings: digestOf(text) === own.files.settings?.digest ? undefined : { text, endpoints },
    writesCas: tls !== undefined && allowed.cas && (own.files.cas !== now.trusted || changesUser),
    flags,
    editsManifest: flags !== undefined && own.source === "manifest",
    ...(changesPrefix && own.state === "started" && { prefix: consumers.flannelPrefix }),
    probes: to?.endpoints.filter((url) => serving.includes(url) && !own.uses.endpoints.includes(url)) ?? [],
  };
}

/** A learner refuses requests. Former members stay until every member of the file votes. */
export function endpointsForClients(scene: ClientScene, now: Facts, scope: UpdateScope): string[] {
  const { members } = scene.spec;
  const voters = members.filter((member) => scope === "restored" || isVoter(factsAbout(now, member)));
  const former = voters.length === members.length ? [] : servingPorts(scene, now);
  const ofFormer = former.flatMap(({ own, urls }) => (own.membership === "former" ? urls.slice(-1) : []));
  return [...voters.map(({ client }) => client.url), ...ofFormer];
}

/** Another order is no reason for a restart. */
const inPresentOrder = (wanted: readonly string[], present: readonly string[] = []): readonly string[] =>
  isSameSet(wanted, present) ? present : wanted;

/** A list of balancers alone stays as it is. */
export const besideBalancers = (
  members: readonly string[],
  present: readonly string[],
  balancers: readonly string[],
): readonly string[] =>
  present.length > 0 && includesAll(balancers, present) ? present : inPresentOrder([...balancers, ...members], present);

function needsRestart({ client, own }: ClientWithFacts, update: ClientUpdate, scope: UpdateScope): boolean {
  if (own.state !== "started") return false;
  const readsCas = own.flags?.ca === client.paths.ca;
  const readsPair = own.flags?.cert === client.paths.cert;
  // A ready API server reads its certificate at the next handshake. One that waits out a back-off should not.
  const takesPair = isApiServer(client) && own.isReady && update.user === own.uses.certificate?.user;
  if (update.user !== undefined && readsPair && !takesPair) return true;
  if (scope === "certificate") return own.isStale && readsPair && !isApiServer(client);
  if (update.flags !== undefined || (update.writesCas && readsCas)) return true;
  if (update.settings !== undefined && own.source === "delivered" && !isApiServer(client)) return true;
  return own.isStale && (own.source !== "owner" || readsCas || readsPair);
}
