/** A listed client of whose endpoints none answers from its host, although members serve. */
import { adviceWord, byHand, quorate } from "../../../base/errors/advice.ts";
import type { Facts } from "../../observe/facts.ts";
import { settingsEdits } from "./client-edits.ts";
import type { ClientAdvice, ListedFault } from "./client-waits.ts";
import { endpointsForClients } from "./next-update.ts";
import { reachOf, servingPorts } from "./reach.ts";
import { seenIn, type ClientScene, type ClientWithFacts } from "./scene.ts";

/** What the host has found holds only until a step changes something. A cluster that is down has its own report. */
export function unansweredFault(scene: ClientScene, listed: ClientWithFacts, now: Facts): ListedFault | undefined {
  const { client, own } = listed;
  const { flags, loaded = flags, replies = {} } = seenIn(scene, client.name) ?? {};
  const { endpoints = [] } = loaded ?? {};
  const isSilent = endpoints.length > 0 && endpoints.every((url) => replies[url]?.state === "silent");
  if (!isSilent || own.state === "absent" || now !== scene.observed || servingPorts(scene, now).length === 0)
    return undefined;
  const text = `has no endpoint that answers from its host: ${endpoints.join(", ")}`;
  const fault = { code: "E_CLIENT_CUT_OFF", text } as const;
  if (own.balancers.length > 0) return { ...fault, advice: adviceForSilentBalancers(scene, listed, now) };
  if (reachOf(scene, client, now).members.length === 0) return fault;
  const remedy = byHand`the members serve, so check the firewalls and routes between its host and their client port`;
  return { ...fault, advice: { remedy } };
}

function adviceForSilentBalancers(scene: ClientScene, listed: ClientWithFacts, now: Facts): ClientAdvice {
  const { manifest } = seenIn(scene, listed.client.name) ?? {};
  const members = endpointsForClients(scene, now, "everything").join(",");
  const bringBack = `bring back what should answer at ${listed.own.balancers.join(", ")}`;
  if (manifest !== undefined) {
    const remedy = byHand`${bringBack}; or make this edit, so that it dials the members, and run ${quorate("up")}`;
    return { remedy, edits: [`in ${adviceWord(manifest)}, set --etcd-servers=${members}`] };
  }
  const edits = settingsEdits(scene, listed, true);
  if (edits.length === 0) return { remedy: byHand`${bringBack}` };
  const remedy = byHand`${bringBack}; or make these edits, so that it dials the members, run \`systemctl daemon-reload\` there, and run ${quorate("up")}`;
  return { remedy, edits };
}
