/** `quorate export etcdctl` and `quorate export env`: variables for a shell. */
import { demandMembers } from "../jobs/run/check-options.js";
import { demandNotKept } from "../platforms/of-cluster.js";
import { etcdctlEnvironment } from "../jobs/export/formats/etcdctl-environment.js";
import { tutorialEnvironment } from "../jobs/export/formats/tutorial-environment.js";
import { demandClient } from "../jobs/connect/ask-health.js";
import { exit, type Session } from "./session.js";
import { inCluster, specOf } from "./world.js";

export const exportEtcdctl = (session: Session): Promise<number> =>
  inCluster(session, async (spec, api) =>
    printText(session, etcdctlEnvironment(spec, (await demandClient(spec, api))?.files)),
  );

/** @throws QuorateError E_USAGE when there is no such member */
export async function exportTutorial(session: Session, { member }: { readonly member?: string }): Promise<number> {
  const spec = await specOf(session);
  // Its networks would be the tutorial's, and not the cluster's.
  demandNotKept(spec, "clients");
  if (member !== undefined) demandMembers(spec, [member], "--member");
  return printText(session, tutorialEnvironment(spec, member));
}

function printText(session: Session, text: string): number {
  if (session.json) session.answer({ text });
  else session.terminal.out.write(text);
  return exit.done;
}
