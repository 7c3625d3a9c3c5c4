import { QuorateError } from "../../base/errors/errors.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { Session } from "../session.js";

/** @throws QuorateError E_USAGE for a cluster without TLS */
export function demandTls(session: Session, spec: Spec): void {
  if (spec.tls === undefined)
    throw new QuorateError("E_USAGE", `${spec.name} has no TLS, so it has no certificates`, { where: session.file });
}
