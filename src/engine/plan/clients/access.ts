/** What a cluster offers to its clients, now or after a plan. */
import { everyone, type Spec } from "../../../cluster-file/spec.js";
import type { AuthFacts, Facts } from "../../observe/facts.js";
import { readListing } from "../../observe/member-list.js";
import { settingOf } from "../../observe/member-start.js";
import { reachableHost, servingUrl, type Observation } from "../../observe/observation.js";
import { casIn } from "../../observe/trusted-cas.js";
import { servesBothWays } from "../desired.js";
import { memberSide, type Side } from "../../../base/tls/side.js";
import { tlsStateOf } from "../../observe/member-tls.js";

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

/** @param observed are the facts of the observation @param facts are those after a plan, if there is one */
export function accessOf(spec: Spec, observation: Observation, observed: Facts, facts: Facts = observed): ClientAccess {
  const members = Object.entries(facts.members).filter(([, { listed }]) => listed !== "absent");
  const isStarted = (name: string): boolean =>
    !["", observed.members[name]?.config].includes(facts.members[name]?.config);
  const present = tlsStateOf(spec, observation).members;
  const asking = { "client-cert-auth": String(spec.tls?.anyClient !== true) };
  const ofFile = { ...spec.etcd.settings, ...asking };
  const listeners = members.map(([name]) => {
    const settings = isStarted(name) ? ofFile : (present[name]?.running ?? present[name]?.next);
    return memberSide(name, "client", settings ?? asking, {});
  });
  const endpoints = members.flatMap(([name, { config }]) => {
    const desired = spec.members.find((member) => member.name === name);
    const urls =
      isStarted(name) && desired !== undefined ? [desired.client.url] : observedUrls(spec, observation, name);
    return config.includes(servesBothWays) ? urls.flatMap(withBothSchemes) : urls;
  });
  return {
    endpoints: [...new Set(endpoints)],
    desired: spec.members.map(({ client }) => client.url),
    cas: [...new Set(members.flatMap(([, { trustedCas }]) => casIn(trustedCas)))],
    listeners,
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

const withBothSchemes = (url: string): string[] => ["http:", "https:"].map((scheme) => url.replace(/^\w+:/, scheme));
