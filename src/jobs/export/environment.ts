/** `quorate export etcdctl` and `quorate export env`: variables for a shell. */
import { demandNotKept } from "../../platforms/of-cluster.ts";
import { demandClient } from "../connect/ask-health.ts";
import type { Context } from "../connect/context.ts";
import { withAppliedValues } from "../run/applied/applied-values.ts";
import { demandMembers } from "../run/check-options.ts";
import { etcdctlEnvironment } from "./formats/etcdctl-environment.ts";
import { tutorialEnvironment } from "./formats/tutorial-environment.ts";

/** @throws QuorateError E_NOT_SERVING when there is no client certificate yet */
export async function exportEtcdctl(given: Context): Promise<string> {
  const context = await withAppliedValues(given);
  return context.inApi(async (spec, api) => etcdctlEnvironment(spec, (await demandClient(spec, api))?.files));
}

/** @throws QuorateError E_USAGE when there is no such member */
export async function exportEnv(given: Context, { member }: { readonly member?: string }): Promise<string> {
  // Its networks would be the tutorial's, and not the cluster's.
  demandNotKept(await given.readSpec(), "clients");
  const spec = await (await withAppliedValues(given)).readSpec();
  if (member !== undefined) demandMembers(spec, [member], "--member");
  return tutorialEnvironment(spec, member);
}
