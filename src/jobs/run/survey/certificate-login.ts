/** Members that ask for no certificate cannot tell who a client is, so with authentication on they refuse everybody. */
import { byHand, quorate } from "../../../base/errors/advice.js";
import { readLiveUsers } from "../../../engine/observe/auth.js";
import { servingIn, type Observation } from "../../../engine/observe/observation.js";
import { refuse, type Problem } from "../../../engine/plan/plan.js";
import { adviceFor } from "../../../platforms/of-cluster.js";
import type { HostSite } from "../../../world/upkeep-world.js";

/** The file cannot have `auth` then, and taking that section out leaves authentication on. */
export async function lostCertificateLogin({ spec, world }: HostSite, { etcd }: Observation): Promise<Problem[]> {
  if (spec.tls?.anyClient !== true || spec.login?.user !== undefined || servingIn(etcd).length === 0) return [];
  if ((await readLiveUsers(spec, world))?.enabled !== true) return [];
  const message =
    "authentication is on, and with `any` for tls.clients, etcd would refuse quorate and every client that logs in by a certificate";
  const remedy = byHand`remove \`tls.clients\`; to disable authentication, write \`auth: { enabled: false }\` and run ${quorate("up")} first`;
  return [refuse("E_AUTH_LOCKOUT", undefined, message, adviceFor(spec, remedy))];
}
