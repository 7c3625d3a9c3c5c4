/** etcd defragments whichever member gets the request, and its answer does not say which one that was. */
import { EtcdError, type Member } from "./cluster.ts";
import type { Connection } from "./transport/connection.ts";

/** A balancer that chooses a member for each request shows itself within so many. */
const checks = 12;
const checkDeadlineMs = 5_000;

/** A session stays with its member, so the request is sent only on one whose answers all have the ID. */
export async function defragmentOnly(
  member: Pick<Member, "status" | "defragment">,
  connection: Connection,
  memberId: string,
  deadline: number,
): Promise<void> {
  const refusal = (why: string): EtcdError =>
    new EtcdError(
      "unreachable",
      { url: connection.address.url, reason: `${why}, so nothing was sent` },
      undefined,
      undefined,
      false,
    );
  const session = await connection.session();
  for (let check = 0; check < checks; check += 1) {
    const answering = (await member.status(checkDeadlineMs)).memberId;
    if (answering !== memberId) throw refusal(`the member ${answering} answers in place of ${memberId}`);
  }
  if (connection.ready !== session) throw refusal("the connection has ended, and another may lead to another member");
  await member.defragment(deadline);
}
