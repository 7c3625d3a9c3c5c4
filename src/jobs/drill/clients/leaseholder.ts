/** Keeps a lease alive. etcd would delete the lease's key if the lease ever expired. */
import { pause, request, type ClientSet } from "./client-set.ts";
import { leaseKey } from "./keys.ts";

/** Milliseconds between keep-alives: with the usual TTL, four in a row may fail. */
const interval = 2_000;

export async function holdLease(set: ClientSet, seconds = 10): Promise<void> {
  const ttl = BigInt(Math.ceil(seconds));
  const key = leaseKey(set.prefix);
  // The client chooses the ID, so that the request can be sent twice.
  const id = BigInt(Date.now()) * 4096n + BigInt(Math.floor(Math.random() * 4096));
  const granted = await request(set, (client, call) =>
    client.lease.timeToLive(id, {}, call).then(({ TTL }) => (TTL > 0n ? undefined : client.lease.grant(ttl, id, call))),
  );
  const put = await request(set, (client, call) => client.kv.put(key, "held", { lease: id }, call));
  let failure = granted.failure ?? put.failure;
  let keepAlives = 0;
  while (!set.ending.aborted && failure === undefined) {
    await pause(interval, set.ending);
    const kept = await request(set, (client, call) => client.lease.keepAliveOnce(id, call));
    failure = kept.failure;
    keepAlives += 1;
  }
  if (failure === undefined) {
    const { answer, failure: unread } = await request(set, (client, call) => client.kv.range(key, {}, call));
    failure = unread ?? (answer?.kvs[0]?.lease === id ? undefined : "the key of the lease is gone");
  }
  await request(set, (client, call) => client.lease.revoke(id, call));
  set.recorder.lease({ keepAlives, failure });
}
