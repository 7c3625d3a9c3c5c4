import type { Caller } from "../transport/caller.ts";
import type { KeyClient } from "./api.ts";
import { kvOf } from "./kv.ts";
import { leaseOf } from "./lease.ts";
import { watch } from "./watch.ts";

export const keyClient = (caller: Caller): KeyClient => ({
  kv: kvOf(caller),
  lease: leaseOf(caller),
  watch: (key, options) => watch(caller, key, options),
});
