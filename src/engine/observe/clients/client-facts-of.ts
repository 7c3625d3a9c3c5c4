/** Derives the facts about the listed clients from an observation. */
import type { ClientRecord } from "../../../adapters/records/ledger.js";
import type { ListedMember } from "../../../cluster-file/spec.js";
import type { Facts } from "../facts.js";
import { servingIn, type Observation } from "../observation.js";
import { joinCas } from "../trusted-cas.js";
import { noCa, noCredentials, type ClientCredentials, type ClientFacts, type DeliveredFiles } from "./client-facts.js";
import type { ClientsObservation, SeenClient, SeenTls } from "./client-observation.js";
import type { ClientObstacle } from "./client-settings.js";
import { withBothSchemes } from "./observe-clients.js";

type Observed = Observation & { readonly clients: ClientsObservation };

export function clientFactsOf(observation: Observation): Pick<Facts, "clients" | "externalEtcd"> {
  const { clients } = observation;
  if (clients === undefined) return {};
  const observed = { ...observation, clients };
  const facts = Object.entries(clients.hosts).map(([name, seen]) => {
    const record = clients.records[name];
    return [name, seen.state === "unknown" ? ofUnseen(record, observed) : ofSeen(seen, record, observed)] as const;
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
  const { endpoints = [], overrides = [], cas, certificate } = record ?? {};
  const isDirect = endpoints.length > 0 && record?.presumed.length === 0;
  return {
    state: "unknown",
    isReady: false,
    isStale: false,
    flags: undefined,
    source: "owner",
    files: {},
    uses: { endpoints, presumed: isDirect ? [] : presumedMembers(record, observation), overrides, cas, certificate },
    balancers: [],
    obstacle: undefined,
  };
}

function ofSeen(seen: SeenClient, record: ClientRecord | undefined, observed: Observed): ClientFacts {
  const { state, isStale, flags, loaded = flags, delivered, used, overrides } = seen;
  const listed = listedIn(observed).flatMap(({ clientUrls }) => clientUrls);
  const ofMembers = [...observed.clients.memberUrls, ...listed, ...(delivered.flags?.endpoints ?? [])];
  const endpoints = loaded?.endpoints.filter((url) => ofMembers.includes(url)) ?? [];
  const balancers = (flags ?? loaded)?.endpoints.filter((url) => !ofMembers.includes(url)) ?? [];
  const ofUnit = seen.linesToAdd === undefined ? "delivered" : "owner";
  const isIndirect = balancers.length > 0 || (ofUnit === "owner" && loaded === undefined);
  return {
    state,
    isReady: state === "started" && seen.readiness.ready !== "no",
    isStale,
    flags,
    source: seen.manifest === undefined ? ofUnit : "manifest",
    files: filesOf(seen, observed),
    uses: {
      endpoints,
      presumed: isIndirect ? presumedMembers(record, observed) : [],
      overrides,
      cas: used.cas && joinCas(used.cas),
      certificate: loaded !== undefined && loaded.cert === undefined ? noCredentials : credentialsOf(used, observed),
    },
    balancers,
    obstacle: otherEtcd(seen, endpoints.length > 0, observed) ?? seen.obstacle,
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

function otherEtcd(seen: SeenClient, namesMember: boolean, observation: Observation): ClientObstacle | undefined {
  const evidence = evidenceOfOther(seen, namesMember, observation);
  if (evidence === undefined) return undefined;
  return {
    text: `uses another etcd: ${evidence}`,
    next: "take the host out of `clients`; quorate moves no client from one etcd to another",
    usesOtherEtcd: true,
  };
}

function evidenceOfOther(seen: SeenClient, namesMember: boolean, observation: Observation): string | undefined {
  const ids = listedIn(observation).map(({ id }) => id);
  const answers = Object.entries(seen.answers);
  const strange = answers.find(([, id]) => !ids.includes(id));
  if (strange !== undefined)
    return `${strange[0]} answers as the member ${strange[1]}, which this cluster does not list`;
  if (namesMember || answers.length > 0) return undefined;
  if (seen.hasStackedEtcd) return "its node has a stacked etcd, and none of its endpoints is a member's";
  const { trusted = [] } = observation.trustAnchors ?? {};
  const trustsNone = seen.used.cas?.every((ca) => !trusted.includes(ca)) === true;
  return trustsNone ? "none of its endpoints is a member's, and it trusts no CA of this cluster" : undefined;
}
