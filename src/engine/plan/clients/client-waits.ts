/** Says what a plan leaves undone for the sake of a listed client, and what the operator can do about it. */
import type { Problem, Plan } from "../plan.js";
import { byHand, quorate } from "../../../base/errors/advice.js";
import type { Remedy } from "../../../base/errors/remedy.js";
import type { ListedClient } from "../../../cluster-file/clients/listed-client.js";
import { adviceFor } from "../../../platforms/of-cluster.js";
import { isPaused } from "../../observe/clients/client-facts.js";
import type { Facts } from "../../observe/facts.js";
import type { PlanRequest } from "../request.js";
import { phaseOf } from "../trust-phase.js";
import { awaitedClients } from "./awaited-clients.js";
import { safeUpdate } from "./client-stages.js";
import { endpointsForClients, foreignOverrides } from "./next-update.js";
import { clientsIn, type ClientScene, type ClientWithFacts } from "./scene.js";
import type { Stranding } from "./stranding.js";

const up = quorate("up");

export function waitOfStage(stranding: Stranding, scene: ClientScene, now: Facts): Problem {
  const { client, own, stage, loss } = stranding;
  const message = `"${stage.title}" waits for ${client.name}: ${loss.text}`;
  if (loss.of === "overrides")
    return waiting(scene, client, message, byHand`write the new members into that flag, and run ${up}`);
  if (loss.of === "trust" || own.uses.presumed.length === 0 || own.state === "unknown")
    return waiting(scene, client, message, remedyForClient(scene, stranding, now));
  const through = own.balancers.length > 0 ? own.balancers.join(", ") : "its own settings";
  const members = endpointsForClients(scene, now, "everything").join(", ");
  const remedy = byHand`see that ${through} can lead it to ${members}; then run ${quorate("up", "--balancer-updated")}`;
  return waiting(scene, client, message, remedy);
}

export function waitsOfCaChange(request: PlanRequest, scene: ClientScene, now: Facts): Problem[] {
  if (phaseOf(request, now) !== "wait") return [];
  const awaited = awaitedClients(request, now).map(({ name }) => name);
  return clientsIn(scene.spec, now)
    .filter(({ client }) => awaited.includes(client.name))
    .map((listed) => {
      const message = `the change of the CA waits until ${listed.client.name} trusts the new one, and has a certificate of it`;
      return waiting(scene, listed.client, message, remedyForClient(scene, listed, now));
    });
}

const waiting = (scene: ClientScene, { name }: ListedClient, message: string, remedy: Remedy): Problem => ({
  code: "E_CLIENT_WAITS",
  member: undefined,
  client: name,
  message,
  severity: "degraded",
  ...linesOfUnit(scene, name),
  ...adviceFor(scene.spec, remedy),
});

export function linesOfUnit({ seen }: ClientScene, name: string): Pick<Problem, "expected"> {
  const host = seen.hosts[name];
  return host?.state === "unknown" || host?.linesToAdd === undefined ? {} : { expected: host.linesToAdd.join("\n") };
}

/** What brings a client up to date from here. */
export function remedyForClient(scene: ClientScene, listed: ClientWithFacts, now: Facts): Remedy {
  const { client, own } = listed;
  if (own.state === "unknown") return byHand`bring its host back, or take it out of \`clients\`; then run ${up}`;
  if (own.source === "owner")
    return byHand`change the unit ${client.unit ?? ""} in this way, run \`systemctl daemon-reload\` there, and run ${up}`;
  if (isPaused(own) || safeUpdate({ ...scene, choices: {} }, listed, now) !== undefined) return byHand`run ${up}`;
  const overrides = foreignOverrides(scene, own);
  if (overrides.length > 0)
    return byHand`its certificate flags also serve ${overrides.join(", ")}, which may not accept quorate's files; give it CAs and a certificate that suit both clusters, and run ${up}`;
  if (scene.spec.tls !== undefined && !scene.canIssue(now))
    return byHand`have the CA's owner issue a certificate for clientAuth with the CN ${client.user}, put it on the host as ${client.paths.cert} and ${client.paths.key}, and run ${up}`;
  return byHand`bring the members back, or take back the edit of the cluster file that shuts it out; then run ${up}`;
}

/** The peer URLs of the former members that a plan keeps while it waits for a client. */
export const heldForClients = ({ problems, after }: Plan): string[] =>
  problems.some(({ code }) => code === "E_CLIENT_WAITS")
    ? Object.values(after.members).flatMap(({ membership, listedPeerUrl }) =>
        membership === "former" ? listedPeerUrl : [],
      )
    : [];
