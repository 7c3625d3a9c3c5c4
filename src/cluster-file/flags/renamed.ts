/** Settings whose name differs between versions of etcd, or that newer versions replace by another one. */
import { flagOfGate, gateOfFlag, gatesOf } from "./gates.ts";
import { flagsOf } from "./lines.ts";

/**
 * A setting independent of its name in a version: `{ gate }` for a feature gate of 3.6, or else the name without
 * `experimental-`. Two lines of a file with the same canonical flag set the same thing.
 */
export type CanonicalFlag = { readonly gate: string } | { readonly name: string };

export function canonicalFlagOf(flag: string): CanonicalFlag {
  const gate = gateOfFlag(flag);
  return gate === undefined ? { name: flag.replace(/^experimental-/, "") } : { gate };
}

export const keyOf = (canonical: CanonicalFlag): string =>
  "gate" in canonical ? `feature-gates/${canonical.gate}` : canonical.name;

/** The name of the setting in a version: a flag, or "feature-gates". undefined: the version has no such setting. */
export function spellingIn(version: string, canonical: CanonicalFlag): string | undefined {
  const known = flagsOf(version);
  if ("gate" in canonical) {
    if (gatesOf(version).includes(canonical.gate)) return "feature-gates";
    const flag = flagOfGate(canonical.gate);
    return flag !== undefined && known.includes(flag) ? flag : undefined;
  }
  return [canonical.name, `experimental-${canonical.name}`].find((name) => known.includes(name));
}

/** Settings that newer versions replace by another one with other values. They are never translated back. */

export interface ReplacedFlag {
  readonly name: string;
  readonly value: string;
}

/** The setting that replaces one that a version no longer has; undefined: there is none. */
export function replacedFlagOf(name: string, value: string): ReplacedFlag | undefined {
  if (name === "debug" && value === "true") return { name: "log-level", value: "debug" };
  if (name === "log-output") return { name: "log-outputs", value };
  return undefined;
}

/** What to do about an unsupported setting that has no replacement, by name without `experimental-`. */
const alternatives: Readonly<Record<string, string>> = {
  "enable-v2": "move the clients to the v3 API and remove the line; etcd serves no v2 API from 3.6",
  "enable-v2v3": "move the clients to the v3 API and remove the line; etcd serves no v2 API from 3.6",
  "log-package-levels": "write `log-level`: from 3.5 there is one level for all packages",
  "log-format": "remove the line: before 3.6 etcd logs JSON",
  "max-learners": "write 1 or remove the line: before 3.6 there can be one learner at a time",
  proxy: "run `etcd grpc-proxy` beside the cluster and remove the line",
  discovery: "name the members in the cluster file and remove the line",
  "discovery-proxy": "name the members in the cluster file and remove the line",
};

export const alternativeTo = (concept: string): string | undefined =>
  alternatives[concept.startsWith("proxy-") ? "proxy" : concept];
