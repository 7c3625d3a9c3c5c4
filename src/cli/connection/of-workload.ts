/** `--kube` and `--container` → Connection. The flags for a login win over what is found in the members. */
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.js";
import { passwordIn } from "../../cluster-file/connection-file/password.js";
import { loginOf } from "../../cluster-file/connection-to.js";
import type { Connection } from "../../cluster-file/connection.js";
import type { WorkloadRequest } from "../../cluster-file/workload.js";
import { findWorkload } from "../../jobs/connect/workload/find-workload.js";
import type { Session } from "../session.js";
import type { AccessFlags } from "./flags.js";
import { timeoutsOf, wordsOf, type Chosen } from "./from-flags.js";
import { flagTarget } from "./target.js";
import { userLoginOf } from "./user.js";
import { passwordVariables } from "./variables.js";

/** @throws QuorateError E_USAGE, E_NO_TERMINAL, and those of `findWorkload` */
export async function connectionOfWorkload(session: Session): Promise<Chosen> {
  const { env } = session.terminal;
  const { origin, request, given, others } = partsOf(session);
  const warn = (line: string): void => session.warn(`! ${line}`);
  const user = others.user === undefined ? undefined : await userLoginOf(session, others, passwordVariables(env));
  const found = await findWorkload(request, { env, warn, login: { ...given, user } });
  const words = [...(found.words ?? []), ...wordsOf(others)];
  return { connection: { ...found, timeouts: timeoutsOf(others), words }, origin };
}

/**
 * For a connection file, which says where to look. Nothing is contacted.
 * @throws QuorateError E_USAGE
 */
export function connectionSeeking(session: Session, name?: string, passwordFile?: string): Connection {
  const { request, given, others } = partsOf(session);
  if (request.kube === "")
    throw new QuorateError("E_USAGE", "a connection file must name the namespace", {
      next: "give --kube NAMESPACE or --kube NAMESPACE/NAME",
    });
  const user = others.user && passwordFile ? { name: others.user, password: passwordIn(passwordFile) } : undefined;
  const sought = { ...request, name };
  return { name: name ?? "", members: [], sought, login: { ...given, user }, timeouts: timeoutsOf(others) };
}

interface Parts {
  readonly origin: string;
  readonly request: WorkloadRequest;
  readonly given: Connection["login"];
  readonly others: AccessFlags;
}

function partsOf({ access, terminal: { cwd } }: Session): Parts {
  const { kube, container, context, kubeconfig, helperImage, ...others } = access;
  const { cacert: ca, cert, key, insecureSkipTlsVerify } = others;
  const origin = flagTarget(access)?.flag ?? "";
  const request = {
    kube: kube === true ? "" : kube,
    container,
    context,
    kubeconfig: kubeconfig && resolve(cwd, kubeconfig),
    helperImage,
  };
  return { origin, request, given: loginOf({ ca, cert, key, insecureSkipTlsVerify, cwd }), others };
}
