/** The session as the context of the jobs. */
import type { Spec } from "../cluster-file/spec.js";
import type { Context } from "../jobs/connect/context.js";
import { fileContext } from "../jobs/connect/file-context.js";
import { warningLines } from "../render/error-text.js";
import { hanging } from "../render/wrap.js";
import { accessOf } from "./connection/access.js";
import type { ConnectionFlags } from "./connection/flags.js";
import { secretsOf, type SecretOptions } from "./secrets.js";
import type { Session } from "./session.js";
import { storeOptionsOf, type VaultOptions } from "./vault-options.js";

export function contextOf(session: Session, flags: SecretOptions & VaultOptions & ConnectionFlags = {}): Context {
  const { cwd, env, interactive } = session.terminal;
  const secrets = secretsOf(session, flags);
  return fileContext(session.file, {
    ...secrets,
    ...accessOf(session, secrets),
    cwd,
    env,
    command: session.command,
    acceptLoggedInput: session.acceptLoggedInput,
    vaults: storeOptionsOf(session, flags),
    warn: (line) => session.warn(...hanging("! ", line, session.layout.width)),
    notice: interactive && !session.json ? (line) => session.warn(line) : undefined,
    onFileWarnings: (warnings) => session.note(...warningLines(warnings, session.layout)),
  });
}

/** @param warn print warnings about the file @throws QuorateError E_NO_FILE; QuorateErrors with every problem of it */
export const specOf = (session: Session, { warn = false } = {}): Promise<Spec> => contextOf(session).readSpec({ warn });
