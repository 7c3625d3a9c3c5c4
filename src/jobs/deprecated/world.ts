/** Methods of the world of earlier releases. */
import type { Cluster, KvHash, Member } from "../../adapters/etcd/cluster.js";
import type { Host, HostQuestion } from "../../adapters/host/host.js";
import type { Authority, CertificateCheck } from "../../adapters/pki/authority.js";
import type { Ledger } from "../../adapters/records/ledger.js";
import { cachedVersions, cacheRoot } from "../../adapters/release/cache.js";
import type { World } from "../../world/world.js";
import type { Aliases, Presence, Always } from "./aliases.js";
import {
  addCheckAliases,
  addHostAliases,
  anchorsOf,
  type AliasedHostObservation,
  type Anchors,
  type CheckNames,
} from "./observation.js";
import { newDataAliases, type NewDataNames } from "./new-data.js";

interface LedgerNames {
  /** @deprecated Use `knownMembers`. */
  roster: Ledger["knownMembers"];
  /** @deprecated Use `recordKnownMembers`. */
  recordRoster: Ledger["recordKnownMembers"];
}

interface AuthorityNames {
  /** @deprecated Use `trustAnchors`. */
  anchors(): Promise<Anchors>;
}

interface ReleaseNames {
  /** @deprecated Use `offers`, which includes the versions in the cache. */
  cached(arch: string): Promise<readonly string[]>;
}

interface ClusterNames {
  /** @deprecated Use `peerLinks`. */
  activePeers(clientUrl: string, deadline: number): Promise<readonly string[] | undefined>;
  /** @deprecated Use `authority.client`. */
  ready?(): Promise<void>;
}

interface MemberNames {
  /** @deprecated Use `status`. */
  reach(deadline: number): Promise<void>;
}

interface HashNames {
  /** @deprecated The revision that was asked for. */
  readonly revision: bigint;
}

interface HashingMember<P extends Presence> extends Member {
  hashKv(revision: bigint, deadline: number): Promise<KvHash & Aliases<HashNames, P>>;
}

type AliasedMember<P extends Presence> = HashingMember<P> & Aliases<MemberNames, P>;

interface AliasedCluster<P extends Presence> extends Cluster {
  member(clientUrl: string): AliasedMember<P>;
  plaintext?(clientUrl: string): AliasedMember<P> | undefined;
}

interface JudgingAuthority extends Authority {
  judge(member: string, pair: Parameters<Authority["judge"]>[1], now: number): CertificateCheck & CheckNames;
}

interface AliasedHost<P extends Presence> extends Host {
  observe(question: HostQuestion): Promise<AliasedHostObservation<P>>;
}

export interface AliasedWorld<P extends Presence> extends World, NewDataNames {
  host(member: string): AliasedHost<P>;
  cluster: AliasedCluster<P> & Aliases<ClusterNames, P>;
  authority: JudgingAuthority & Aliases<AuthorityNames, P>;
  release: World["release"] & Aliases<ReleaseNames, P>;
  ledger: Ledger & Aliases<LedgerNames, P>;
}

export function withWorldAliases(world: World): AliasedWorld<Always> {
  const { authority, ledger, release } = world;
  return {
    ...world,
    ...newDataAliases(world),
    host: (member) => withHostAliases(world.host(member)),
    cluster: withClusterAliases(world),
    authority: {
      ...authority,
      judge: (...request) => addCheckAliases(authority.judge(...request)),
      anchors: async () => anchorsOf(await authority.trustAnchors()),
    },
    release: { ...release, cached: (arch) => cachedVersions(cacheRoot(process.env), arch) },
    ledger: {
      ...ledger,
      roster: () => ledger.knownMembers(),
      recordRoster: (members) => ledger.recordKnownMembers(members),
    },
  };
}

function withClusterAliases({ cluster, authority }: World): AliasedWorld<Always>["cluster"] {
  return {
    ...cluster,
    member: (clientUrl) => withMemberAliases(cluster.member(clientUrl)),
    plaintext(clientUrl) {
      const member = cluster.plaintext?.(clientUrl);
      return member && withMemberAliases(member);
    },
    async activePeers(clientUrl, deadline) {
      const links = await cluster.peerLinks(clientUrl, deadline);
      return links?.filter(({ active }) => active).map(({ to }) => to);
    },
    async ready() {
      await authority.client();
    },
  };
}

const aliasedHosts = new WeakSet<Host>();

/** Changes the host itself, once: it holds the connection and the lock, so it cannot be copied. */
function withHostAliases(host: Host): AliasedHost<Always> {
  if (!aliasedHosts.has(host)) {
    const observe = host.observe.bind(host);
    host.observe = async (question) => addHostAliases(await observe(question));
    aliasedHosts.add(host);
  }
  return host as AliasedHost<Always>;
}

const withMemberAliases = (member: Member): AliasedMember<Always> => ({
  ...member,
  hashKv: async (revision, deadline) => ({ ...(await member.hashKv(revision, deadline)), revision }),
  async reach(deadline) {
    await member.status(deadline);
  },
});
