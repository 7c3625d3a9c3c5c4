/** The rules, the hazard and the waits by which a goal looks after the listed clients. Without any, they do nothing. */
import type { ErrorCode } from "../../../base/errors/errors.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { Facts } from "../../observe/facts.ts";
import { isLive, isVoter } from "../../observe/quorum.ts";
import { isClientStep } from "../../steps/kinds.ts";
import type { ClientCare } from "../goals/goal.ts";
import type { HazardCheck } from "../hazards.ts";
import { upWithKey } from "../hazards/own-certificate.ts";
import { refuse, type Problem } from "../plan.ts";
import type { PlanRequest, Rule } from "../request.ts";
import { membersAt } from "../restoration.ts";
import { pauseApiServers, type ClientRule } from "./client-stages.ts";
import { waitOfStage, waitsOfCaChange, waitsOfRestarts } from "./client-waits.ts";
import { unfitClients } from "./listed-problems.ts";
import { lackOfPair } from "./next-update.ts";
import { clientsIn, type ClientScene } from "./scene.ts";
import { nextWithoutStranding } from "./stranding.ts";

const sceneToChange = ({ clientScene }: PlanRequest): ClientScene | undefined =>
  clientScene?.choices.clients === "leave" ? undefined : clientScene;

export const forClients =
  (rule: ClientRule): Rule =>
  (request, now) => {
    const scene = sceneToChange(request);
    return scene && rule(scene, now);
  };

/** A client that fails must not hold up a repair of etcd. */
export const optionally =
  (rule: ClientRule): Rule =>
  (request, now) => {
    const stage = forClients(rule)(request, now);
    return (
      stage && { ...stage, steps: stage.steps.filter(isClientStep).map((step) => ({ ...step, isOptional: true })) }
    );
  };

/** As on stacked nodes, all API servers stop, all members are restored, and then all API servers start. */
export const pauseForRestore: Rule = (request, now) => {
  const isUnderWay = ["begun" as const, "replaced" as const].some((at) => membersAt(request, now, at).length > 0);
  const isDue = isUnderWay && membersAt(request, now, undefined).length === 0;
  return isDue ? optionally(pauseApiServers)(request, now) : undefined;
};

/** An API server that has started on the restored data must not keep it in its cache. */
export const pauseForUndo: Rule = (request, now) =>
  membersAt(request, now, "checked").length > 0 ? optionally(pauseApiServers)(request, now) : undefined;

/** An unfit client refuses a change, but not a run that brings a voter back. */
export const unfitClientHazards: HazardCheck = ({ request, facts }) =>
  sceneToChange(request) === undefined || isRepair(facts) ? [] : unfitClients(facts, "refuse");

/** So does a client that needs a certificate, on the machine of a person who cannot sign one. */
export const unsignedClientHazards: HazardCheck = ({ spec, request, facts, observation }) => {
  const scene = sceneToChange(request);
  if (scene === undefined || observation.own?.person === undefined || scene.canIssue(facts) || isRepair(facts))
    return [];
  return clientsIn(spec, facts).flatMap((listed): Problem[] => {
    const { client, own } = listed;
    if (own.state === "unknown" || own.obstacle !== undefined || lackOfPair(scene, listed, facts) !== "unfit")
      return [];
    const message = `${client.name} needs a new certificate, and the CA's key is not on this machine`;
    return [{ ...refuse("E_CA_KEY_ABSENT", undefined, message, adviceFor(spec, upWithKey)), client: client.name }];
  });
};

const isRepair = ({ members, formed }: Facts): boolean =>
  formed !== "no" && Object.values(members).some((member) => isVoter(member) && !isLive(member));

/** @param ofMembers the goal's rules @returns these, kept from stranding a client, and then the clients' own */
export function rulesWithClients(
  request: PlanRequest,
  ofMembers: readonly Rule[],
  { guardsStages = false, rules = [] }: ClientCare = {},
): readonly Rule[] {
  const scene = sceneToChange(request);
  if (scene === undefined) return ofMembers;
  const guarded: Rule = (inPhase, now) => nextWithoutStranding(ofMembers, inPhase, scene, now).stage;
  return [...(guardsStages ? [guarded] : ofMembers), ...rules];
}

/** These name what is left undone. A stage that waits for a client is the real cause. */
const followingCodes: readonly ErrorCode[] = ["E_NOT_LEFT", "E_NOT_MOVED", "E_NO_SPARE", "E_CA_WAITS", "E_AUTH_EXTRA"];

interface PlanEnd {
  readonly request: PlanRequest;
  readonly after: Facts;
  /** What the plan does not reach for the members. */
  readonly unmet: readonly Problem[];
}

/** What a plan leaves undone, with the clients that it waits for. */
export function unmetWithClients(
  { request, after, unmet }: PlanEnd,
  ofMembers: readonly Rule[],
  { guardsStages = false, updates }: ClientCare = {},
): readonly Problem[] {
  const scene = sceneToChange(request);
  if (scene === undefined) return unmet;
  const held = guardsStages ? nextWithoutStranding(ofMembers, request, scene, after).held : [];
  const ofCa = guardsStages && held.length === 0 ? waitsOfCaChange(request, scene, after) : [];
  const waits = [...held.map((stranding) => waitOfStage(stranding, scene, after)), ...ofCa];
  const restarts = updates === undefined ? [] : waitsOfRestarts(scene, after, updates);
  const ofOthers = restarts.filter(({ client }) => !waits.some((wait) => wait.client === client));
  return [...unmet.filter(({ code }) => held.length === 0 || !followingCodes.includes(code)), ...waits, ...ofOthers];
}
