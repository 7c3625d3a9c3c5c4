/** For a cluster that is changing from plaintext to TLS: calls each member in the way that it serves. */
import type { Cluster, Member } from "./cluster.ts";

/**
 * @param plain the https:// URL of each listener that quorate's records still show as plaintext, and its http:// URL.
 *   No other listener is ever contacted without TLS.
 */
export function withOrWithoutTls(cluster: Cluster, plain: ReadonlyMap<string, string>): Cluster {
  if (plain.size === 0) return cluster;
  return {
    member(clientUrl) {
      const plainUrl = plain.get(clientUrl);
      return plainUrl === undefined
        ? cluster.member(clientUrl)
        : either(cluster.member(clientUrl), cluster.member(plainUrl));
    },
    plaintext(clientUrl) {
      const plainUrl = plain.get(clientUrl);
      return plainUrl === undefined ? undefined : cluster.member(plainUrl);
    },
    async peerServes(peerUrl, deadline) {
      const plainUrl = plain.get(peerUrl);
      if (await cluster.peerServes(peerUrl, deadline)) return true;
      return plainUrl !== undefined && cluster.peerServes(plainUrl, deadline);
    },
    peerTlsError: (peerUrl) => (plain.has(peerUrl) ? undefined : cluster.peerTlsError(peerUrl)),
    async peerLinks(clientUrl, deadline) {
      const plainUrl = plain.get(clientUrl);
      return (
        (await cluster.peerLinks(clientUrl, deadline)) ??
        (plainUrl === undefined ? undefined : cluster.peerLinks(plainUrl, deadline))
      );
    },
    dialAnew: (clientUrl) => cluster.dialAnew?.(clientUrl),
    close: () => cluster.close(),
  };
}

/** Milliseconds for the status request below when the call itself has no deadline. */
const observationDeadline = 3_000;

/**
 * Before each call, sends a status request with and without TLS, and uses whichever is answered first. `snapshot` and
 * `auth` always use TLS.
 */
export function either(secure: Member, plain: Member): Member {
  const awake = async (deadline: number): Promise<Member> => {
    const looks = [secure, plain].map(async (member) => {
      await member.status(deadline);
      return member;
    });
    return Promise.any(looks).catch(async () => {
      await looks[0];
      return secure;
    });
  };
  const through = <T extends object>(part: T, partOf: (member: Member) => T): T =>
    new Proxy(part, {
      get(target, key, receiver) {
        const method: unknown = Reflect.get(target, key, receiver);
        if (key === "auth") return through(secure.auth, ({ auth }) => auth);
        if (typeof method !== "function" || key === "snapshot") return method;
        return async (...parameters: unknown[]): Promise<unknown> => {
          const deadline = parameters.find((parameter) => typeof parameter === "number") ?? observationDeadline;
          const chosen = partOf(await awake(deadline));
          return Reflect.apply(Reflect.get(chosen, key, chosen) as typeof method, chosen, parameters) as unknown;
        };
      },
    });
  return through(secure, (member) => member);
}
