/** `quorate export etcdctl` and `quorate export env`: variables for a shell. */
import { demandNotKept } from "../../platforms/of-cluster.js";
import { demandClient } from "../connect/ask-health.js";
import type { Context } from "../connect/context.js";
import { demandMembers } from "../run/check-options.js";
import { etcdctlEnvironment } from "./formats/etcdctl-environment.js";
import { tutorialEnvironment } from "./formats/tutorial-environment.js";

/** @throws QuorateError E_NOT_SERVING when there is no client certificate yet */
export const exportEtcdctl = (context: Context): Promise<string> =>
  context.inApi(async (spec, api) => etcdctlEnvironment(spec, (await demandClient(spec, api))?.files));

/** @throws QuorateError E_USAGE when there is no such member */
export async function exportEnv(context: Context, { member }: { readonly member?: string }): Promise<string> {
  const spec = await context.readSpec();
  // Its networks would be the tutorial's, and not the cluster's.
  demandNotKept(spec, "clients");
  if (member !== undefined) demandMembers(spec, [member], "--member");
  return tutorialEnvironment(spec, member);
}
