/** What a cluster offers to its clients, now or after a plan. */
import { everyone, type Spec } from "../../../cluster-file/spec.ts";
import type { AuthFacts, Facts, MemberFacts } from "../../observe/facts.ts";
import { readListing } from "../../observe/member-list.ts";
import { settingOf } from "../../observe/member-start.ts";
import { reachableHost, servingUrl, type Observation } from "../../observe/observation.ts";
import { casIn } from "../../observe/trusted-cas.ts";
import { servesBothWays } from "../desired.ts";
import { memberSide, type Side } from "../../../base/tls/side.ts";
import { tlsStateOf } from "../../observe/member-tls.ts";
import { withBothSchemes } from "../../observe/clients/observe-clients.ts";
import { listenUrlsOf } from "../../observe/clients/aliases.ts";

export interface ClientAccess {
  /** These are the client URLs of all members. A member that is down keeps its URLs. */
  readonly endpoints: readonly string[];
  /** These are the client URLs in the cluster file. */
  readonly desired: readonly string[];
  /** These are the fingerprints of the CAs on the hosts that answer. */
  readonly cas: readonly string[];
  /** These are the members' client ports, with the settings that decide which certificates they accept. */
  readonly listeners?: readonly Side[];
  /** Users and roles are undefined when they are unknown. */
  readonly auth: AuthFacts | undefined;
}

/** A member's port for clients. */
export interface ClientPort {
  readonly name: string;
  readonly own: MemberFacts;
  readonly urls: readonly string[];
  /** The URLs at which it listens, by which an alias reaches it. */
  readonly listens: readonly string[];
  /** It has the settings that decide which certificates the member accepts, and no files. */
  readonly side: Side;
}

/** @param observed are the facts of the observation @returns the ports of all members at any stage of a plan */
export function clientPortsOf(spec: Spec, observation: Observation, observed: Facts): (facts: Facts) => ClientPort[] {
  const present = tlsStateOf(spec, observation).members;
  const presentUrls = new Map(
    Object.keys(observed.members).map((name) => [name, observedUrls(spec, observation, name)]),
  );
  const presentListens = new Map(everyone(spec).map((member) => [member.name, listenUrlsOf(member, observation)]));
  const asking = { "client-cert-auth": String(spec.tls?.anyClient !== true) };
  const ofFile = { ...spec.etcd.settings, ...asking };
  function portOf([name, own]: [string, MemberFacts]): ClientPort {
    const isStarted = !["", observed.members[name]?.config].includes(own.config);
    const settings = isStarted ? ofFile : (present[name]?.running ?? present[name]?.next);
    const desired = spec.members.find((member) => member.name === name);
    const urls = isStarted && desired !== undefined ? [desired.client.url] : (presentUrls.get(name) ?? []);
    const side = memberSide(name, "client", settings ?? asking, {});
    const listens = isStarted && desired !== undefined ? desired.client.listen : (presentListens.get(name) ?? []);
    const served = (some: readonly string[]): readonly string[] =>
      own.config.includes(servesBothWays) ? some.flatMap(withBothSchemes) : some;
    return { name, own, side, urls: served(urls), listens: served(listens) };
  }
  return ({ members }) =>
    Object.entries(members)
      .filter(([, { listed }]) => listed !== "absent")
      .map(portOf);
}

/** @param observed are the facts of the observation @param facts are those after a plan, if there is one */
export function accessOf(spec: Spec, observation: Observation, observed: Facts, facts: Facts = observed): ClientAccess {
  const ports = clientPortsOf(spec, observation, observed)(facts);
  return {
    endpoints: [...new Set(ports.flatMap(({ urls }) => urls))],
    desired: spec.members.map(({ client }) => client.url),
    cas: [...new Set(ports.flatMap(({ own }) => casIn(own.trustedCas)))],
    listeners: ports.map(({ side }) => side),
    auth: facts.auth,
  };
}

function observedUrls(spec: Spec, observation: Observation, name: string): readonly string[] {
  const { entries, unexpectedMembers } = readListing(spec, observation);
  const listed = (entries.get(name) ?? unexpectedMembers.get(name))?.clientUrls ?? [];
  const member = everyone(spec).find((one) => one.name === name);
  if (member === undefined) return listed;
  if (listed.length === 0) {
    const inUnit = settingOf(member, reachableHost(observation, name), "advertise-client-urls");
    return inUnit?.split(",") ?? [member.client.url, ...(member.earlierUrls ?? [])];
  }
  // An adopted member may answer at an address that it does not advertise.
  const dialled = servingUrl(observation, member);
  const isListed = withBothSchemes(dialled).some((url) => listed.includes(url));
  return observation.etcd[name]?.state === "serving" && !isListed ? [...listed, dialled] : listed;
}
