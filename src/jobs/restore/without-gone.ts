/** A restore without a cluster file makes a cluster of the members that were found, once the others are gone. */
import { EtcdError, type Cluster } from "../../adapters/etcd/cluster.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand } from "../../base/errors/advice.ts";
import type { MemberAddresses } from "../../cluster-file/machines.ts";
import { hasSuccessor } from "../../cluster-file/replaced-member.ts";
import { wasFound } from "../../cluster-file/target.ts";
import { endpointAfter, saysNoLeader } from "../../engine/observe/failed-request.ts";
import { healthDeadline } from "../../engine/observe/health.ts";
import { withoutMembersAt } from "../run/without-members.ts";
import type { Context } from "../connect/context.ts";

/**
 * A member that has a successor is left out without being named, as one is that a cluster file has moved.
 * @throws QuorateError E_USAGE with a cluster file; E_OLD_MEMBER for one that answers
 */
export async function withoutGone(context: Context, gone: readonly string[]): Promise<Context> {
  const spec = await context.readSpec();
  if (gone.length > 0 && !wasFound(spec))
    throw new QuorateError("E_USAGE", "the cluster file says which members the restored cluster has", {
      next: "remove or replace the member in the file, and leave out --gone",
    });
  const leaving = (spec.others ?? []).filter(({ name }) => hasSuccessor(name) || gone.includes(name));
  if (leaving.length === 0) return context;
  await context.inApi((_, { cluster }) => Promise.all(leaving.map((member) => demandNoAnswer(member, cluster))));
  for (const { name } of leaving)
    context.options.warn?.(
      `${name} is left out. Its etcd must not start again, since it would answer clients with the old data.`,
    );
  return withoutMembersAt(
    context,
    leaving.map(({ peerUrl }) => peerUrl),
  );
}

async function demandNoAnswer({ name, clientUrl, peerUrl }: MemberAddresses, cluster: Cluster): Promise<void> {
  const answers = await Promise.all([
    cluster
      .member(clientUrl)
      .status(healthDeadline)
      .then(() => true, isAnswer),
    cluster.peerServes(peerUrl, healthDeadline),
  ]);
  if (answers.includes(true))
    throw new QuorateError("E_OLD_MEMBER", `${name} is not gone: it answers, and quorate cannot stop it`, {
      remedies: [byHand`stop its etcd for good`, again],
    });
}

/** A member that refuses quorate's credentials, or cannot check them without a leader, still runs. */
function isAnswer(error: unknown): boolean {
  if (!(error instanceof EtcdError)) throw error;
  const endpoint = endpointAfter(error);
  return endpoint.state === "denied" || saysNoLeader(endpoint);
}
