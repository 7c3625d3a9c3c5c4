import type { Connection } from "../../cluster-file/connection.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { asEtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import type { Bytes } from "../../adapters/etcd/keys/bytes.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { livingKeys } from "../../data/keys/living-keys.ts";
import type { World } from "../../world/world.ts";

/** The first member that answers a linearizable read, and so is up to date. @throws QuorateError E_NO_QUORUM */
export function currentMember(connection: Connection, { cluster }: Pick<World, "cluster">): Promise<Member> {
  const members = connection.members.map(({ client }) => cluster.member(client.url));
  return Promise.any(members.map((member) => member.proveQuorum(10_000).then(() => member))).catch(
    ({ errors }: AggregateError) => {
      const found = errors.map((error) => asEtcdError(error).message).join("\n");
      throw new QuorateError("E_NO_QUORUM", `no member of ${connection.name} answers a read`, { found });
    },
  );
}

/** The keys of the running cluster, at its newest revision by default. @throws QuorateError E_NO_QUORUM, E_KEYS_READ */
export const clusterKeys = async (
  connection: Connection,
  world: Pick<World, "cluster">,
  revision?: bigint,
  readable?: Bytes,
): Promise<KeySet> =>
  livingKeys(await currentMember(connection, world), `cluster ${connection.name}`, revision, readable);
