/** The session as the context of the library's jobs. */
import type { Spec } from "../cluster-file/spec.js";
import type { Context } from "../jobs/connect/context.js";
import { fileContext } from "../jobs/connect/file-context.js";
import { warningLines } from "../render/error-text.js";
import type { ClusterApi } from "../world/open.js";
import type { World } from "../world/world.js";
import { accessOf } from "./connection/access.js";
import type { ConnectionFlags } from "./connection/flags.js";
import { secretsOf, type SecretOptions } from "./secrets.js";
import type { Session } from "./session.js";
import { storeOptionsOf, type VaultOptions } from "./vault-options.js";

export { demandFitTrust } from "../jobs/connect/file-context.js";

export function contextOf(session: Session, flags: SecretOptions & VaultOptions & ConnectionFlags = {}): Context {
  const { cwd, env, interactive } = session.terminal;
  const secrets = secretsOf(session, flags);
  return fileContext(session.file, {
    ...secrets,
    ...accessOf(session, secrets),
    cwd,
    env,
    command: session.command,
    vaults: storeOptionsOf(session, flags),
    warn: (line) => session.warn(`! ${line}`),
    notice: interactive && !session.json ? (line) => session.warn(line) : undefined,
    onFileWarnings: (warnings) => session.note(...warningLines(warnings, session.layout)),
  });
}

/** @param warn print warnings about the file @throws QuorateError E_NO_FILE; QuorateErrors with every problem of it */
export const specOf = (session: Session, { warn = false } = {}): Promise<Spec> => contextOf(session).readSpec({ warn });

/**
 * Open the world of the session's cluster file, call `work`, and close the world in any case.
 * @param options spec: replaces the file's. judge: check file and certificates
 */
export const inWorld = <T>(
  session: Session,
  options: SecretOptions & VaultOptions & { readonly judge?: boolean; readonly spec?: Spec },
  work: (spec: Spec, world: World) => Promise<T>,
): Promise<T> => contextOf(session, options).inWorld({ spec: options.spec, check: options.judge }, work);

/** Open only the API of the cluster's members, call `work`, and close the API in any case. */
export const inCluster = <T>(session: Session, work: (spec: Spec, api: ClusterApi) => Promise<T>): Promise<T> =>
  contextOf(session).inApi(work);
