/** Says what a plan leaves undone for the sake of a listed client, and what the operator can do about it. */
import type { Problem, Plan } from "../plan.ts";
import { adviceWord, byHand, namesText, quorate } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import type { ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { isPaused } from "../../observe/clients/client-facts.ts";
import type { Facts } from "../../observe/facts.ts";
import type { PlanRequest } from "../request.ts";
import { upWithKey } from "../hazards/own-certificate.ts";
import { phaseOf } from "../trust-phase.ts";
import { awaitedClients } from "./awaited-clients.ts";
import { safeUpdate } from "./client-stages.ts";
import { endpointsForClients, foreignOverrides, nextUpdate, type UpdateScope } from "./next-update.ts";
import { clientsIn, seenIn, type ClientScene, type ClientWithFacts } from "./scene.ts";
import type { Stranding } from "./stranding.ts";
import { flagNamesOf } from "../../observe/clients/etcd-flags.ts";
import {
  asExpected,
  requiredFormerMembers,
  requirementEdits,
  settingsEdits,
  usesOnlyBalancers,
} from "./client-edits.ts";
import { objectionToUpdate } from "./objections.ts";
import type { ErrorCode } from "../../../base/errors/errors.ts";

const up = quorate("up");

/** What the operator does for a client, and the edits that this needs. */
export interface ClientAdvice {
  readonly remedy: Remedy;
  readonly edits?: readonly string[];
}

export interface ListedFault {
  readonly code: ErrorCode;
  /** A clause that follows the client's name. */
  readonly text: string;
  /** By default, that for bringing the client up to date. */
  readonly advice?: ClientAdvice;
}

const afterEdits = ({ host }: ListedClient): Remedy =>
  byHand`make these edits on ${host.kind === "ssh" ? host.host : "this machine"}, run \`systemctl daemon-reload\` there, and run ${up}`;

export function waitOfStage(stranding: Stranding, scene: ClientScene, now: Facts): Problem {
  const { client, stage, loss } = stranding;
  const message = `"${stage.title}" waits for ${client.name}: ${loss.text}`;
  return waiting(scene, client, message, adviceForStage(stranding, scene, now));
}

function adviceForStage(stranding: Stranding, scene: ClientScene, now: Facts): ClientAdvice {
  const { client, own, loss } = stranding;
  if (loss.of === "unit") {
    const members = [...(loss.members ?? []), ...requiredFormerMembers(own, now)];
    const edits = [...requirementEdits(scene, client.name, members), ...settingsEdits(scene, stranding)];
    return { remedy: afterEdits(client), edits };
  }
  if (loss.of === "overrides") return { remedy: byHand`write the new members into that flag, and run ${up}` };
  if (loss.of === "trust" || own.uses.presumed.length === 0 || own.state === "unknown")
    return adviceForClient(scene, stranding, now);
  const through = own.balancers.length > 0 ? own.balancers.join(", ") : "its own settings";
  const members = endpointsForClients(scene, now, "everything").join(", ");
  return {
    remedy: byHand`make sure that the client can reach ${members} through ${through}; then run ${quorate("up", "--balancer-updated")}`,
  };
}

/** The clients that need a restart which would do harm. */
export function waitsOfRestarts(scene: ClientScene, now: Facts, scope: UpdateScope): Problem[] {
  return clientsIn(scene.spec, now).flatMap((listed) => {
    const step = nextUpdate(scene, listed, now, scope);
    const { text, remedy } = (step && objectionToUpdate(scene, listed, step, now)) ?? {};
    if (remedy === undefined) return [];
    return [waiting(scene, listed.client, `the restart of ${listed.client.name} waits: ${text}`, { remedy })];
  });
}

export function waitsOfCaChange(request: PlanRequest, scene: ClientScene, now: Facts): Problem[] {
  if (phaseOf(request, now) !== "wait") return [];
  const awaited = awaitedClients(request, now).map(({ name }) => name);
  return clientsIn(scene.spec, now)
    .filter(({ client }) => awaited.includes(client.name))
    .map((listed) => {
      const message = `the change of the CA waits until ${listed.client.name} trusts the new one, and has a certificate of it`;
      return waiting(scene, listed.client, message, adviceForClient(scene, listed, now));
    });
}

const waiting = (scene: ClientScene, { name }: ListedClient, message: string, advice: ClientAdvice): Problem => ({
  code: "E_CLIENT_WAITS",
  member: undefined,
  client: name,
  message,
  severity: "degraded",
  ...inWords(scene, advice),
});

export const inWords = ({ spec }: ClientScene, { remedy, edits = [] }: ClientAdvice): Partial<Problem> => ({
  ...asExpected(edits),
  ...adviceFor(spec, remedy),
});

/** What brings a client up to date from here. */
export function adviceForClient(scene: ClientScene, listed: ClientWithFacts, now: Facts): ClientAdvice {
  const { client, own } = listed;
  const edits = settingsEdits(scene, listed);
  if (edits.length === 0) return { remedy: remedyOfUnit(scene, listed) ?? remedyForClient(scene, listed, now) };
  const required = requirementEdits(scene, client.name, requiredFormerMembers(own, now));
  return { remedy: afterEdits(client), edits: [...edits, ...required] };
}

/** What ends a client's need for the units of members that have left. */
export const adviceForFormerUnits = (
  scene: ClientScene,
  { client, own }: ClientWithFacts,
  now: Facts,
): ClientAdvice => ({
  remedy: afterEdits(client),
  edits: requirementEdits(scene, client.name, requiredFormerMembers(own, now)),
});

/** For a unit that does not follow quorate's file, although no edit is known. */
function remedyOfUnit(scene: ClientScene, { client, own }: ClientWithFacts): Remedy | undefined {
  const { ownSettings } = seenIn(scene, client.name) ?? {};
  if (ownSettings === undefined) return undefined;
  if (ownSettings.because === "not-loaded") return byHand`run \`systemctl daemon-reload\` on its host, and run ${up}`;
  if (usesOnlyBalancers(own)) return undefined;
  const flags = Object.values(flagNamesOf(client.kind)).map((flag) => `--${flag}`);
  const restart = `systemctl restart --job-mode=ignore-requirements ${adviceWord(client.unit ?? "")}`;
  return byHand`make sure that ${namesText(flags)} are set only in ${client.paths.settings}; then run \`${restart}\` on its host, and run ${up}`;
}

function remedyForClient(scene: ClientScene, listed: ClientWithFacts, now: Facts): Remedy {
  const { client, own } = listed;
  if (own.state === "unknown") return byHand`bring its host back, or take it out of \`clients\`; then run ${up}`;
  if (own.obstacle !== undefined) return byHand`${own.obstacle.next}; then run ${up}`;
  const step = nextUpdate(scene, listed, now);
  const objection = step && objectionToUpdate(scene, listed, step, now);
  if (objection?.remedy !== undefined) return objection.remedy;
  if (isPaused(own) || safeUpdate({ ...scene, choices: {} }, listed, now) !== undefined) return byHand`run ${up}`;
  const overrides = foreignOverrides(scene, own);
  if (overrides.length > 0)
    return byHand`the client uses the same certificate for the other etcd at ${overrides.join(", ")}, which may not accept quorate's files; give the client CAs and a certificate that work with both etcd clusters, and run ${up}`;
  if (scene.observation.own?.person !== undefined && !scene.canIssue(now)) return upWithKey;
  if (scene.spec.tls !== undefined && !scene.canIssue(now))
    return byHand`have the CA's owner issue a certificate for clientAuth with the CN ${client.user}, put it on the host as ${client.paths.cert} and ${client.paths.key}, and run ${up}`;
  return byHand`bring the members back, or undo the edit of the cluster file that cuts this client off; then run ${up}`;
}

/** The former members that a plan keeps for the sake of a client: on the list, and on their hosts. */
export function heldForClients({ problems, after }: Plan): Record<"held" | "required", string[]> {
  const waits = problems.some(({ code }) => code === "E_CLIENT_WAITS");
  const former = Object.values(after.members).filter(({ membership }) => membership === "former");
  return {
    held: waits ? former.map(({ listedPeerUrl }) => listedPeerUrl) : [],
    required: Object.values(after.clients ?? {}).flatMap((own) => requiredFormerMembers(own, after)),
  };
}
