/** k3s and RKE2 keep their CAs in etcd, encrypted with the server's token. A new host cannot use a backup without it. */
import { ifEtcdFails } from "../../adapters/etcd/cluster.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { deadline, type Candidate } from "./source.ts";

/** @returns the token's file, as far as it is known; undefined for other clusters */
export async function neededToken({ login }: Connection, { member }: Candidate): Promise<string | undefined> {
  const server = /^(.*\/server)\/tls\/etcd\/server-ca\.crt$/.exec(login?.ca ?? "")?.[1];
  if (server !== undefined) return `${server}/token`;
  // The key's name ends with the beginning of the token's digest.
  const options = { rangeEnd: "/bootstrap0", limit: 8n, keysOnly: true, serializable: true };
  const answer = await member
    .keys()
    .then(({ kv }) => kv.range("/bootstrap/", options, { deadline }))
    .catch(ifEtcdFails(undefined));
  const hasKey = answer?.kvs.some(({ key }) => /^\/bootstrap\/[0-9a-f]{12}$/.test(Buffer.from(key).toString()));
  return hasKey === true ? "/var/lib/rancher/*/server/token" : undefined;
}
