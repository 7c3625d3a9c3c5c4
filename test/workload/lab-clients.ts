/** Ordinary clients of a lab's cluster, inside the lab's network. */
import type { ProcessOptions } from "./process.ts";
import type { Operator } from "../lab/operator.ts";
import { said } from "../support/ended.ts";
import { clientOptions, startClients, type Clients } from "./child.ts";

/**
 * Starts clients with the output of `quorate export etcdctl`. They refresh their endpoints from the member list.
 * @param options that differ from the defaults
 */
export async function startLabClients(operator: Operator, options: Partial<ProcessOptions> = {}): Promise<Clients> {
  const exported = await operator.quorate(["export", "etcdctl"]);
  if (exported.code !== 0) throw new Error(said(exported));
  return startClients((argv) => operator.lab.start(argv), { ...clientOptions(exported.stdout), ...options });
}
