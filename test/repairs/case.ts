/** A case of `npm run test:cases -- repairs` is one value for each trait, as plain JSON. */
import { minorVersions } from "../support/etcd-binaries.ts";
import { circumstances, fitsCircumstances } from "./circumstances.ts";
import { fitsQuirk, quirks } from "./quirks.ts";
import { scripts } from "./start-scripts.ts";

/** The first value of each trait is the plainest one. */
export const traitValues = {
  /** `settings.ts` describes what the owner's files say about the members. */
  bootstrap: ["complete", "grown", "stripped", "existing", "outdated"],
  victims: ["first", "last", "majority", "all"],
  /** Every victim that has a host is restarted. A `replaced` host is gone, and has a successor without data. */
  fault: ["database", "wal", "emptied", "gone", "replaced"],
  seenFrom: ["ssh", "host", "container", "kube"],
  history: ["fresh", "rebuilt", "restored"],
  listeners: ["all", "own", "http-port", "metrics-port"],
  names: ["addresses", "short", "long"],
  security: ["none", "mutual", "wildcard", "auto-tls", "password"],
  members: [3, 1, 2, 5],
  version: minorVersions,
  /** The owner keeps the settings in variables, in flags, or in etcd's configuration file. */
  definition: ["variables", "flags", "file"],
  /** A `young` cluster has its whole history in the WAL. An `aged` one has taken Raft snapshots. */
  age: ["young", "aged"],
  /** A majority of victims is counted from the first member, or from the last. */
  majorityFrom: ["first", "last"],
  /** An operator who names all hosts may still name one that is gone without a successor. */
  deadHost: ["named", "omitted"],
  quirk: quirks,
  script: scripts,
  ...circumstances,
  /** The operator runs the first advised command, or `doctor --fix`. The latter is never drawn. */
  command: ["advised", "fix"],
} as const;

export type TraitName = keyof typeof traitValues;

export type Traits = { readonly [Name in TraitName]: (typeof traitValues)[Name][number] };

export interface RepairCase extends Traits {
  readonly id: string;
  /** The cluster is filled to this size before its backup. */
  readonly megabytes?: number;
  /** The repair has none of the records that a rehearsal leaves. */
  readonly skipsRehearsal?: boolean;
}

export const places = ["units", "docker", "pods"] as const;

export type PlaceName = (typeof places)[number];

export function placeOf({ seenFrom }: Traits): PlaceName {
  if (seenFrom === "container") return "docker";
  return seenFrom === "kube" ? "pods" : "units";
}

export const membersOf = ({ members }: Traits): string[] =>
  Array.from({ length: members }, (_, index) => `etcd-${index}`);

export const hasUsers = ({ security, users }: Traits): boolean => security === "password" || users === "certificates";

export const quorumOf = ({ members }: Traits): number => Math.floor(members / 2) + 1;

export function victimsOf(traits: Traits): string[] {
  const count = { first: 1, last: 1, majority: quorumOf(traits), all: traits.members }[traits.victims];
  const end = traits.victims === "majority" ? traits.majorityFrom : traits.victims;
  return end === "last" ? membersOf(traits).slice(-count) : membersOf(traits).slice(0, count);
}

export const survivorsOf = (traits: Traits): string[] =>
  membersOf(traits).filter((member) => !victimsOf(traits).includes(member));

/** These members have a host after the fault, so they must serve after the repair. */
export const hostedOf = (traits: Traits): string[] =>
  traits.fault === "gone" ? survivorsOf(traits) : membersOf(traits);

/** Each rule is about etcd or its platform. What quorate cannot do is no reason to leave a case out. */
const impossibilities: Readonly<Record<string, (traits: Traits) => boolean>> = {
  "the quirk does not fit the other traits": (traits) => !fitsQuirk(traits, traits.quirk),
  "a circumstance does not fit the other traits": (traits) => !fitsCircumstances(traits),
  "the script takes its data directory from a variable": ({ script, definition, quirk }) =>
    script !== "none" && script !== "wrapper" && (definition !== "variables" || quirk === "default-directory"),
  "no host is left": ({ fault, victims }) => fault === "gone" && victims === "all",
  "a single member is all members": ({ members, victims }) => members === 1 && victims !== "all",
  "a majority of two is all members": ({ members, victims }) => members === 2 && victims === "majority",
  "a single member has had no peers": ({ members, bootstrap, history }) =>
    members === 1 && (bootstrap === "grown" || bootstrap === "outdated" || history === "rebuilt"),
  "a wildcard matches no address": ({ security, names }) => security === "wildcard" && names === "addresses",
  "etcd 3.4.23 has no port for HTTP alone": ({ listeners, version }) =>
    listeners === "http-port" && version === "3.4.23",
  "the pods of a StatefulSet share one template": ({ seenFrom, bootstrap, definition }) =>
    seenFrom === "kube" && (bootstrap === "grown" || definition === "file"),
  "a pod does not keep its address": ({ seenFrom, names }) => seenFrom === "kube" && names === "addresses",
};

/** @returns the reason why no such cluster or fault exists, if there is one */
export const whyImpossible = (traits: Traits): string | undefined =>
  Object.entries(impossibilities).find(([, applies]) => applies(traits))?.[0];
