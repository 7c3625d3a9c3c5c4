/** Observations and surveys under their earlier names. */
import type { Spec } from "../../cluster-file/spec.js";
import type { HostObservation, Reachable } from "../../adapters/host/host.js";
import type { Observation } from "../../engine/observe/observation.js";
import { observe as observeTodays } from "../../engine/observe/observe.js";
import type { CertificateCheck, TrustAnchors } from "../../adapters/pki/authority.js";
import type { Goal } from "../../engine/plan/plan.js";
import { survey as surveyTodays, type Survey } from "../run/survey/survey.js";
import type { World } from "../../world/world.js";
import { addAliases, type Aliases, type Presence, type Always } from "./aliases.js";
import { withSpecAliases, type AliasedSpec } from "./spec.js";

export interface Anchors extends TrustAnchors {
  /** @deprecated Use `desired`. */
  readonly wanted: readonly string[];
}

interface HostNames {
  /** @deprecated Use `marker`. */
  readonly mark: string | undefined;
  /** @deprecated Use `machineId`, which ends with it. */
  readonly bootId: string;
}

export interface CheckNames {
  /** @deprecated Use `trustedCas`. */
  readonly roots?: readonly string[] | undefined;
}

export type AliasedHostObservation<P extends Presence> =
  | (Reachable & Aliases<HostNames, P>)
  | Exclude<HostObservation, Reachable>;

export interface AliasedObservation<P extends Presence> extends Observation {
  readonly hosts: Readonly<Record<string, AliasedHostObservation<P>>>;
  readonly trust: Readonly<Record<string, CertificateCheck & CheckNames>>;
  /** @deprecated Use `trustAnchors`. */
  readonly anchors?: Anchors | undefined;
}

export interface AliasedSurvey<P extends Presence> extends Survey {
  readonly spec: AliasedSpec<P>;
  /** @deprecated Use `observation`. */
  readonly seen: AliasedObservation<P>;
}

export const anchorsOf = (anchors: TrustAnchors): Anchors => ({ ...anchors, wanted: anchors.desired });

export const addCheckAliases = (check: CertificateCheck): CertificateCheck & CheckNames =>
  addAliases(check, { roots: check.trustedCas });

export const addHostAliases = (host: HostObservation): AliasedHostObservation<Always> =>
  host.reach === "reachable"
    ? addAliases(host, { mark: host.marker, bootId: host.machineId.split(" ")[1] ?? "" })
    : host;

function addObservationAliases(observation: Observation): AliasedObservation<Always> {
  for (const host of Object.values(observation.hosts)) addHostAliases(host);
  for (const check of Object.values(observation.trust)) addCheckAliases(check);
  const anchors = observation.trustAnchors && anchorsOf(observation.trustAnchors);
  return addAliases(observation, { anchors }) as AliasedObservation<Always>;
}

/** Observe all hosts and members once. Their errors are part of the result. */
export const observe = async (
  spec: Spec,
  world: World,
  versions: readonly string[],
): Promise<AliasedObservation<Always>> => addObservationAliases(await observeTodays(spec, world, versions));

/**
 * Observe the cluster, and choose the version. Never changes anything on a host.
 * @throws QuorateError E_RELEASE_* when no version can be chosen
 */
export async function survey(spec: Spec, world: World, goal?: Goal): Promise<AliasedSurvey<Always>> {
  const surveyed = await surveyTodays(spec, world, goal);
  return { ...surveyed, spec: withSpecAliases(surveyed.spec), seen: addObservationAliases(surveyed.observation) };
}
