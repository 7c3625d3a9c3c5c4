/** Derives the facts about the listed clients from an observation. */
import type { ClientRecord, EndpointAlias } from "../../../adapters/records/ledger.ts";
import { everyone, type ListedMember, type Spec } from "../../../cluster-file/spec.ts";
import type { Facts } from "../facts.ts";
import { servingIn, type Observation } from "../observation.ts";
import { joinCas } from "../trusted-cas.ts";
import { noCa, noCredentials, type ClientCredentials, type ClientFacts, type DeliveredFiles } from "./client-facts.ts";
import type { ClientsObservation, SeenClient, SeenTls } from "./client-observation.ts";
import type { ClientObstacle } from "./client-settings.ts";
import { withBothSchemes } from "./observe-clients.ts";
import { clientNamed } from "../../../cluster-file/clients/listed-client.ts";
import { aliasAt, isOnHostOf, type Viewpoint } from "./aliases.ts";

type Observed = Observation & { readonly clients: ClientsObservation };

export function clientFactsOf(spec: Spec, observation: Observation): Pick<Facts, "clients" | "externalEtcd"> {
  const { clients } = observation;
  if (clients === undefined) return {};
  const observed = { ...observation, clients };
  const facts = Object.entries(clients.hosts).map(([name, seen]) => {
    const record = clients.records[name];
    if (seen.state === "unknown") return [name, ofUnseen(record, observed)] as const;
    const from = { client: clientNamed(spec, name), addresses: seen.addresses };
    return [name, ofSeen({ seen, record, from, spec, observed })] as const;
  });
  const { external = "unread" } = clients;
  const isUnreadable = typeof external === "object" && "why" in external;
  return { clients: Object.fromEntries(facts), ...(!isUnreadable && { externalEtcd: external }) };
}

const listedIn = ({ etcd }: Observation): ListedMember[] =>
  servingIn(etcd).flatMap(({ listing }) => listing?.members ?? []);

/** Nobody can see which members a balancer has. They are taken to be those of the first sight, until all are gone. */
function presumedMembers(record: ClientRecord | undefined, observation: Observation): readonly string[] {
  const voters = listedIn(observation).flatMap(({ isLearner, clientUrls }) => (isLearner ? [] : clientUrls));
  const { presumed = [] } = record ?? {};
  const isCurrent = voters.length === 0 || presumed.flatMap(withBothSchemes).some((url) => voters.includes(url));
  return isCurrent ? presumed : [...new Set(voters)].sort();
}

function ofUnseen(record: ClientRecord | undefined, observation: Observation): ClientFacts {
  const { endpoints = [], aliases, overrides = [], cas, certificate } = record ?? {};
  const isDirect = endpoints.length > 0 && record?.presumed.length === 0;
  return {
    state: "unknown",
    isReady: false,
    isStarting: false,
    isStale: false,
    flags: undefined,
    source: "owner",
    files: {},
    uses: {
      endpoints,
      aliases,
      presumed: isDirect ? [] : presumedMembers(record, observation),
      overrides,
      cas,
      certificate,
    },
    balancers: [],
    requires: [],
    dependents: [],
    interrupts: [],
    obstacle: undefined,
  };
}

interface Sight {
  readonly seen: SeenClient;
  readonly record: ClientRecord | undefined;
  readonly from: Viewpoint;
  readonly spec: Spec;
  readonly observed: Observed;
}

/** A recorded alias stays one after its member has gone, until something else answers there. */
function aliasesAmong(urls: readonly string[], { seen, record, from, spec, observed }: Sight): EndpointAlias[] {
  return [...new Set(urls)].flatMap((url) => {
    const recorded = seen.replies[url]?.state === "answers" ? [] : (record?.aliases ?? []);
    return aliasAt(url, from, spec, observed) ?? recorded.filter((alias) => alias.url === url);
  });
}

function requiredMembers({ seen, from, spec }: Sight): ClientFacts["requires"] {
  return everyone(spec).flatMap((member) => {
    const own = seen.requirements.filter(({ unit }) => unit === member.unit);
    if (own.length === 0 || !isOnHostOf(member, from)) return [];
    return [{ member: member.name, isBound: own.some(({ directive }) => directive === "BindsTo") }];
  });
}

function ofSeen(sight: Sight): ClientFacts {
  const { seen, record, observed } = sight;
  const { state, isStale, flags, loaded = flags, delivered, used, overrides } = seen;
  const listed = listedIn(observed).flatMap(({ clientUrls }) => clientUrls);
  const memberUrls = [...observed.clients.memberUrls, ...listed, ...(delivered.flags?.endpoints ?? [])];
  const written = [...(loaded?.endpoints ?? []), ...(flags?.endpoints ?? []), ...overrides.flat()];
  const aliases = aliasesAmong(
    written.filter((url) => !memberUrls.includes(url)),
    sight,
  );
  const ofMembers = [...memberUrls, ...aliases.map(({ url }) => url)];
  const endpoints = loaded?.endpoints.filter((url) => ofMembers.includes(url)) ?? [];
  const balancers = (flags ?? loaded)?.endpoints.filter((url) => !ofMembers.includes(url)) ?? [];
  const ofUnit = seen.ownSettings === undefined ? "delivered" : "owner";
  const usesBalancer = balancers.length > 0 || endpoints.length < (loaded?.endpoints.length ?? 0);
  const isIndirect = usesBalancer || (ofUnit === "owner" && loaded === undefined);
  return {
    state,
    isReady: state === "started" && seen.readiness.ready !== "no",
    isStarting: seen.isStarting,
    isStale,
    flags,
    source: seen.manifest === undefined ? ofUnit : "manifest",
    files: filesOf(seen, observed),
    uses: {
      endpoints,
      ...(aliases.length > 0 && { aliases }),
      presumed: isIndirect ? presumedMembers(record, observed) : [],
      overrides,
      cas: used.cas && joinCas(used.cas),
      certificate: loaded !== undefined && loaded.cert === undefined ? noCredentials : credentialsOf(used, observed),
    },
    balancers,
    requires: requiredMembers(sight),
    dependents: seen.dependents,
    interrupts: seen.interrupts ?? [],
    network: seen.network,
    obstacle: otherEtcd(seen, endpoints, observed) ?? seen.obstacle ?? fullAccess(seen, observed),
  };
}

function filesOf({ delivered, account }: SeenClient, observation: Observation): DeliveredFiles {
  const { settings, flags, cas, keyOwner } = delivered;
  // The owner is observed by name, so a unit's numeric user cannot be compared with it.
  const hasKey = keyOwner !== undefined && (account === "root" || account === keyOwner || /^\d+$/.test(account));
  return {
    settings: settings === undefined ? undefined : { digest: settings, endpoints: flags?.endpoints ?? [] },
    cas: cas && joinCas(cas),
    certificate: hasKey ? credentialsOf(delivered, observation) : undefined,
  };
}

function credentialsOf({ certificate }: SeenTls, { trustAnchors }: Observation): ClientCredentials | undefined {
  if (certificate === undefined) return undefined;
  const { issuers = [], commonName: user, names, state } = certificate;
  const { signing = [] } = trustAnchors ?? {};
  // A plan knows only the set of CAs of which one signs.
  const issuer = joinCas(issuers.some((ca) => signing.includes(ca)) ? signing : issuers);
  return { issuer: issuer || noCa, user, names, state };
}

function fullAccess({ kind }: SeenClient, { clients }: Observed): ClientObstacle | undefined {
  if (kind !== "flannel" || clients.wouldOpenAllKeys !== true) return undefined;
  return {
    text: "would get a key that reads and writes all keys, also Kubernetes' Secrets, since authentication is off",
    next: "give each other client a user under `auth` in the cluster file, and write `enabled: true` there (docs/clients.md); or write `accept-full-access: true` under clients.flannel",
  };
}

function otherEtcd(
  seen: SeenClient,
  ofMembers: readonly string[],
  observation: Observation,
): ClientObstacle | undefined {
  const evidence = evidenceOfOther(seen, ofMembers, observation);
  if (evidence === undefined) return undefined;
  return {
    text: `uses another etcd: ${evidence}`,
    next: "take the host out of `clients`; quorate moves no client from one etcd to another",
    usesOtherEtcd: true,
  };
}

/** @param ofMembers its endpoints that lead to a member */
function evidenceOfOther(seen: SeenClient, ofMembers: readonly string[], observation: Observation): string | undefined {
  const ids = listedIn(observation).map(({ id }) => id);
  const answers = Object.entries(seen.answers);
  // Without a quorum there is no list, but a member still tells its ID.
  const strange = answers.find(([url, id]) => !ids.includes(id) && (ids.length > 0 || !ofMembers.includes(url)));
  if (strange !== undefined)
    return `${strange[0]} answers as the member ${strange[1]}, which this cluster does not list`;
  if (ofMembers.length > 0 || answers.length > 0) return undefined;
  if (seen.hasStackedEtcd) return "its node has a stacked etcd, and none of its endpoints is a member's";
  const { trusted = [] } = observation.trustAnchors ?? {};
  const trustsNone = seen.used.cas?.every((ca) => !trusted.includes(ca)) === true;
  return trustsNone ? "none of its endpoints is a member's, and it trusts no CA of this cluster" : undefined;
}
