/** The edits that the operator has to make on a client's host, one sentence each. quorate edits no unit itself. */
import type { UnitRequirement } from "../../../adapters/host/host.ts";
import { adviceWord } from "../../../base/errors/advice.ts";
import { memberNamed } from "../../../cluster-file/spec.ts";
import type { ClientFacts } from "../../observe/clients/client-facts.ts";
import type { Facts } from "../../observe/facts.ts";
import type { Problem } from "../plan.ts";
import { seenIn, type ClientScene, type ClientWithFacts } from "./scene.ts";

/** Such a unit keeps its endpoints, since a balancer's address cannot come from quorate's file. */
export const usesOnlyBalancers = ({ flags, balancers }: ClientFacts): boolean =>
  flags?.endpoints.every((url) => balancers.includes(url)) === true;

/** @param isDirect the client is to leave its balancers, and dial the members */
export function settingsEdits(
  scene: ClientScene,
  { client, own }: ClientWithFacts,
  isDirect = false,
): readonly string[] {
  const { ownSettings } = seenIn(scene, client.name) ?? {};
  if (ownSettings?.because !== "written") return [];
  return usesOnlyBalancers(own) && !isDirect ? ownSettings.certificateEdits : ownSettings.edits;
}

/** @param members the edits end the client's need for the units of these */
export function requirementEdits(scene: ClientScene, name: string, members: readonly string[]): string[] {
  const units = members.map((member) => memberNamed(scene.spec, member).unit);
  return (seenIn(scene, name)?.requirements ?? []).filter(({ unit }) => units.includes(unit)).map(editOf);
}

function editOf({ unit, directive, of, source }: UnitRequirement): string {
  if (source?.isLink === true) return `delete the link ${adviceWord(source.path)}`;
  const place = source === undefined ? `the unit ${adviceWord(of)}` : adviceWord(source.path);
  return `in ${place}, delete ${unit}.service from ${directive}=`;
}

/** The members that the cluster file no longer names, and whose units the client needs. */
export const requiredFormerMembers = ({ requires }: ClientFacts, now: Facts): string[] =>
  requires.map(({ member }) => member).filter((name) => now.members[name]?.membership === "former");

export const asExpected = (edits: readonly string[]): Pick<Problem, "expected"> =>
  edits.length === 0 ? {} : { expected: [...new Set(edits)].join("\n") };
