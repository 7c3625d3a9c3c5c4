/** Reads the keys one after the other, with linearizable reads. */
import type { KeyClient } from "../../../adapters/etcd/keys/api.ts";
import type { Read } from "../history.ts";
import { atPace, request, revisionNumber, type ClientSet } from "./client-set.ts";
import { unpadded } from "./keys.ts";

/** @param keys at least one; each reader starts at another one. */
export function read(set: ClientSet, name: string, keys: readonly string[], offset: number): Promise<void> {
  return atPace(set, async (turn) => {
    const key = keys[(turn + offset) % keys.length] ?? "";
    const invoked = set.recorder.now();
    const { answer, ...how } = await request(set, (client, options) => client.kv.range(key, {}, options));
    const operation = { client: name, key, invoked, returned: set.recorder.now(), ...how };
    set.recorder.read({ ...operation, ...(answer && resultOf(answer)) });
  });
}

type Answer = Awaited<ReturnType<KeyClient["kv"]["range"]>>;

export function resultOf({ header, kvs: [found] }: Answer): Pick<Read, "seen" | "value" | "revision"> {
  return {
    seen: revisionNumber(header?.revision),
    value: found === undefined ? undefined : unpadded(Buffer.from(found.value).toString()),
    revision: revisionNumber(found?.modRevision),
  };
}
