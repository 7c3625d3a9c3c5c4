import { Caller } from "../transport/caller.js";
import type { Connection } from "../transport/connection.js";
import type { KeyClient } from "./api.js";
import { kvOf } from "./kv.js";
import { leaseOf } from "./lease.js";
import { watch } from "./watch.js";

/**
 * @param deadline default deadline of calls in milliseconds
 * @param caller by default, etcd takes the user from the client certificate
 */
export const keyClient = (
  connection: Connection,
  deadline = 15_000,
  caller = new Caller(connection, undefined, deadline),
): KeyClient => ({
  kv: kvOf(caller),
  lease: leaseOf(caller, deadline),
  watch: (key, options) => watch(caller, key, options),
});
