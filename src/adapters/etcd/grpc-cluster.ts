/** Implements Cluster over gRPC, with one connection per member. */
import type { UserLogin } from "../../cluster-file/login.ts";
import { EtcdError, type Cluster, type Member, type MemberStatus } from "./cluster.ts";
import { defragmentOnly } from "./defragment-only.ts";
import { refusalIn } from "./keys/error-names.ts";
import { memberAuth } from "./member-auth.ts";
import { memberChanges } from "./member-changes.ts";
import { memberState } from "./member-state.ts";
import { metricsIn, readMetricsText } from "./metrics.ts";
import { linksIn } from "./peer-links.ts";
import { openPeerProbe, type ProbeOptions } from "./peer-probe.ts";
import { Caller, type UserCredentials } from "./transport/caller.ts";
import { Connection, type ConnectionOptions } from "./transport/connection.ts";
import { withLoadedIdentity } from "./transport/identity-time.ts";
import { KeptConnections } from "./transport/kept-connections.ts";

export interface ClusterOptions extends Pick<ConnectionOptions, "tls" | "through" | "timeouts" | "mayBeBalanced"> {
  /** Logs in with this password. Absent: etcd takes the user from the client certificate. */
  readonly userLogin?: UserLogin | undefined;
  /** Where the member at a client URL may serve its metrics, best first. With none, it does so at that URL. */
  readonly metricsRoutesOf?: (clientUrl: string) => readonly MetricsRoute[];
  /** Certificate and CA for peer listeners; `tls` unless set. */
  readonly probe?: ProbeOptions["tls"];
  /** The way to peer listeners; `through` unless set. */
  readonly peerThrough?: ProbeOptions["peerThrough"];
  /** The peer listeners demand a name that this certificate may lack. */
  readonly mayRefuseProbe?: boolean;
  /** Whether the certificate is a member's, which has no role. A status that is denied is then read in another way. */
  readonly isBorrowed?: () => Promise<boolean>;
}

export interface MetricsRoute extends Pick<ConnectionOptions, "through"> {
  readonly url: string;
}

/** Does not connect yet: the first call to a member opens its connection. */
export function openCluster(options: ClusterOptions): Cluster {
  const members = new Map<string, { connection: Connection; member: Member }>();
  /** By client URL. Other readings of the metrics dial, since behind a balancer that is how they reach each member. */
  const forLinks = new Map<string, KeptConnections>();
  const { userLogin } = options;
  const userAt = (own: Connection): UserCredentials | undefined =>
    userLogin && {
      name: userLogin.name,
      isToken: userLogin.isToken,
      password: async () => userLogin.password.reveal(),
      others: () => [...members.values()].map(({ connection }) => connection).filter((other) => other !== own),
    };
  return {
    member(clientUrl) {
      let known = members.get(clientUrl);
      if (known === undefined) {
        const connection = new Connection(clientUrl, options);
        known = { connection, member: memberOf(new Caller(connection, userAt(connection)), options) };
        members.set(clientUrl, known);
      }
      return known.member;
    },
    ...openPeerProbe(
      { tls: options.probe ?? options.tls, through: options.through, peerThrough: options.peerThrough },
      options.mayRefuseProbe,
    ),
    dialAnew(clientUrl) {
      for (const [url, { connection }] of members) if (url === (clientUrl ?? url)) connection.retire();
      for (const [url, kept] of forLinks) if (url === (clientUrl ?? url)) kept.retire();
    },
    async peerLinks(clientUrl, deadline) {
      const kept = forLinks.get(clientUrl) ?? new KeptConnections();
      forLinks.set(clientUrl, kept);
      const text = await metricsTextOf(clientUrl, options, deadline, kept);
      return text === undefined ? undefined : linksIn(text);
    },
    async listenerAt(clientUrl, deadline) {
      const { probeListener } = await import("./listener-probe.ts");
      return probeListener(clientUrl, await withLoadedIdentity(clientUrl, options), deadline).catch(() => undefined);
    },
    async close() {
      for (const kept of forLinks.values()) kept.retire();
      await Promise.all([...members.values()].map(({ connection }) => connection.close()));
    },
  };
}

function memberOf(caller: Caller, options: ClusterOptions): Member {
  const { url } = caller.connection.address;
  const loaded = (): Promise<ClusterOptions> => withLoadedIdentity(url, options);
  const keys: Member["keys"] = async () => (await import("./keys/client.ts")).keyClient(caller);
  const state = memberState(caller);
  async function statusAfter(error: unknown, deadline: number): Promise<MemberStatus> {
    const isDenied = error instanceof EtcdError && refusalIn(error.message) !== undefined;
    if (!isDenied || (await options.isBorrowed?.()) !== true) throw error;
    const { readPublicStatus } = await import("./public-status.ts");
    const status = await readPublicStatus(url, member, await loaded(), deadline);
    if (status === undefined) throw error;
    return status;
  }
  const member: Member = {
    ...state,
    status: (deadline) => state.status(deadline).catch((error: unknown) => statusAfter(error, deadline)),
    ...memberChanges(caller),
    defragmentOnly: (memberId, deadline) =>
      defragmentOnly({ ...memberState(caller), ...memberChanges(caller) }, caller.connection, memberId, deadline),
    async metrics(deadline) {
      const text = await metricsTextOf(url, options, deadline);
      return text === undefined ? undefined : metricsIn(text);
    },
    httpAnswer: async (api, deadline) =>
      (await import("./http-answer.ts")).httpAnswer(url, api, await loaded(), deadline),
    commandLine: async (deadline) => (await import("./command-line.ts")).readCommandLine(url, await loaded(), deadline),
    auth: memberAuth(caller),
    keys,
    readKeys: async (reading) => (await import("./keys/read-keys.ts")).readKeys((await keys()).kv, reading),
    v2Keys: async (deadline) => (await import("./v2/read-keys.ts")).readV2Keys(url, await loaded(), deadline),
  };
  return member;
}

/** @param deadline milliseconds for each route */
async function metricsTextOf(
  clientUrl: string,
  options: ClusterOptions,
  deadline: number,
  kept?: KeptConnections,
): Promise<string | undefined> {
  const routes = options.metricsRoutesOf?.(clientUrl) ?? [];
  for (const { url, through = options.through } of routes.length > 0 ? routes : [{ url: clientUrl }]) {
    const text = await readMetricsText(
      url,
      await withLoadedIdentity(url, { tls: options.tls, through, kept }),
      deadline,
    );
    if (text !== undefined) return text;
  }
  return undefined;
}
