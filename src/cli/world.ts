/** The session as the context of the jobs. */
import type { Spec } from "../cluster-file/spec.ts";
import type { Context } from "../jobs/connect/context.ts";
import { fileContext } from "../jobs/connect/file-context.ts";
import { warningLines } from "../render/error-text.ts";
import { hanging } from "../render/wrap.ts";
import { accessOf } from "./connection/access.ts";
import type { ConnectionFlags } from "./connection/flags.ts";
import { secretsOf, type SecretOptions } from "./secrets.ts";
import type { Session } from "./session.ts";
import { storeOptionsOf, type VaultOptions } from "./vault-options.ts";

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
