import type { Caller } from "../transport/caller.js";
import type { KeyClient } from "./api.js";
import { kvOf } from "./kv.js";
import { leaseOf } from "./lease.js";
import { watch } from "./watch.js";

export const keyClient = (caller: Caller): KeyClient => ({
  kv: kvOf(caller),
  lease: leaseOf(caller),
  watch: (key, options) => watch(caller, key, options),
});
