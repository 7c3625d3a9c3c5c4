/** Circumstances make a healthy cluster hard to find or to ask. Unlike quirks, a case can have several. */
import type { Traits } from "./case.ts";

/** Each has its plain value, and one other. */
export const circumstances = {
  /** A client writes from before the fault until after the repair. */
  client: ["idle", "writing"],
  /** sshd has `DisableForwarding yes`. */
  forwarding: ["allowed", "disabled"],
  /** A firewall rejects a command's sixth login on a host. */
  logins: ["any", "limited"],
  /** The members listen for clients only on 127.0.0.1. */
  clientPort: ["outward", "loopback"],
  /** The certificate of the client port names only the Service and loopback. */
  certified: ["hosts", "service"],
  image: ["etcd", "etcd-amd64"],
  /** The unit starts a detached container, follows its log, and removes it after a stop. */
  runs: ["program", "detached"],
  /** `head` is on the login's PATH, and not in /usr/bin. */
  tools: ["usual", "elsewhere"],
  peerUrls: [1, 2],
  /** The data directory is another user's, and etcd writes to it through its group. */
  dataOwner: ["etcd", "other"],
  /** A lost host loses its network before its power, so no connection is closed. */
  loss: ["power", "network"],
  /** Authentication is on, and the name in the members' certificates is a user with the role root. */
  users: ["none", "certificates"],
} as const;

export type Circumstance = keyof typeof circumstances;

export const circumstanceNames = Object.keys(circumstances) as readonly Circumstance[];

const overSsh = ({ seenFrom }: Traits): boolean => seenFrom === "ssh";
const onUnits = ({ seenFrom }: Traits): boolean => seenFrom === "ssh" || seenFrom === "host";

/** The start scripts ask the other members, know one peer URL, and use the host's tools. */
const needs: Readonly<Record<Circumstance, (traits: Traits) => boolean>> = {
  client: () => true,
  forwarding: overSsh,
  logins: overSsh,
  clientPort: (traits) =>
    overSsh(traits) &&
    traits.forwarding === "allowed" &&
    traits.script === "none" &&
    traits.quirk !== "second-client-url",
  certified: ({ seenFrom, security }) => seenFrom === "kube" && (security === "mutual" || security === "wildcard"),
  image: (traits) => !onUnits(traits),
  runs: (traits) => onUnits(traits) && traits.quirk === "none" && traits.script === "none",
  tools: (traits) => overSsh(traits) && traits.script === "none",
  peerUrls: ({ script, bootstrap }) => script === "none" && bootstrap !== "stripped",
  // The owner's own restore gives the data to whoever has the directory.
  dataOwner: (traits) => onUnits(traits) && traits.history !== "restored",
  loss: (traits) => onUnits(traits) && (traits.fault === "gone" || traits.fault === "replaced"),
  users: ({ security, quirk }) => (security === "mutual" || security === "wildcard") && quirk !== "anonymous-clients",
};

export const fitsCircumstances = (traits: Traits): boolean =>
  circumstanceNames.every((name) => traits[name] !== circumstances[name][1] || needs[name](traits));
