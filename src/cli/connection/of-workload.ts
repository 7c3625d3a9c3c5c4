/** `--kube` and `--container` → Connection. The flags for a login win over what is found in the members. */
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { passwordIn } from "../../cluster-file/connection-file/password.ts";
import { loginOf } from "../../cluster-file/connection-to.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import type { WorkloadRequest } from "../../cluster-file/workload.ts";
import { findWorkload } from "../../jobs/connect/workload/find-workload.ts";
import type { Session } from "../session.ts";
import type { AccessFlags } from "./flags.ts";
import { timeoutsOf, wordsOf, type Chosen } from "./from-flags.ts";
import { flagTarget } from "./target.ts";
import { userLoginOf } from "./user.ts";
import { passwordVariables } from "./variables.ts";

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
