/** Read the cluster file, and open its hosts and members. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { QuorateErrors } from "../base/errors/errors.js";
import { readSpecFile } from "../cluster-file/load.js";
import { warningLines } from "../render/error-text.js";
import { explainExpiry } from "../use-cases/inspect/explain-expiry.js";
import { openBackups, openClusterApi, openWorld, type ClusterApi, type OpenOptions } from "../world/open.js";
import type { Spec } from "../cluster-file/spec.js";
import type { BackupWorld, World } from "../world/world.js";
import { storeOptionsOf, type VaultOptions } from "./vault-options.js";
import { secretsOf, type SecretOptions } from "./secrets.js";
import type { Session } from "./session.js";
import { checkSupplied } from "../adapters/pki/supplied.js";

/** @param warn print warnings about the file @throws QuorateError E_NO_FILE; QuorateErrors with every problem of it */
export async function specOf(session: Session, { warn = false } = {}): Promise<Spec> {
  const { cwd, env } = session.terminal;
  const { spec, warnings } = await readSpecFile(session.file, { cwd, env });
  if (warn) session.note(...warningLines(warnings, session.layout));
  return spec;
}

/**
 * Open the world of the session's cluster file, call `work`, and close the world in any case.
 * @param options spec: replaces the file's. renew: certificates to renew early. judge: check file and certificates
 */
export async function inWorld<T>(
  session: Session,
  options: SecretOptions &
    VaultOptions &
    Pick<OpenOptions, "renew" | "behindFence"> & {
      readonly judge?: boolean;
      readonly newPassword?: readonly string[];
      readonly spec?: Spec;
    },
  work: (spec: Spec, world: World) => Promise<T>,
): Promise<T> {
  const spec = options.spec ?? (await specOf(session, { warn: options.judge ?? false }));
  const secrets = secretsOf(session, options);
  if (options.judge === true) await demandFitTrust(spec, secrets);
  const world = await openWorld(spec, {
    ...secrets,
    backup: storeOptionsOf(session, options),
    behindFence: options.behindFence ?? false,
    ...(options.renew !== undefined && { renew: options.renew }),
    ...(options.newPassword !== undefined && { newPasswords: options.newPassword }),
    warn: (line) => session.warn(`! ${line}`),
    ...(session.terminal.interactive && !session.json && { notice: (line: string) => session.warn(line) }),
  });
  try {
    return await work(spec, world);
  } catch (error) {
    throw await explainExpiry(error, spec, world);
  } finally {
    await world.close();
  }
}

/** Open only the API of the cluster's members, call `work`, and close the API in any case. */
export async function inCluster<T>(session: Session, work: (spec: Spec, api: ClusterApi) => Promise<T>): Promise<T> {
  const spec = await specOf(session);
  const api = await openClusterApi(spec);
  try {
    return await work(spec, api);
  } catch (error) {
    throw await explainExpiry(error, spec, api);
  } finally {
    await api.close();
  }
}

/** Open only the vaults, call `work`, and close them in any case. With `--vault`, no cluster file is needed. */
export async function inBackups<T>(
  session: Session,
  options: VaultOptions,
  work: (world: BackupWorld, spec: Spec | undefined) => Promise<T>,
): Promise<T> {
  const bare = options.vault !== undefined && !existsSync(resolve(session.terminal.cwd, session.file));
  const spec = bare ? undefined : await specOf(session);
  const world = openBackups(storeOptionsOf(session, options), spec);
  return work(world, spec).finally(() => world.close());
}

/** Check supplied certificates before they are used. @throws QuorateErrors with every problem */
export async function demandFitTrust(
  spec: Spec,
  { passphrase }: Pick<ReturnType<typeof secretsOf>, "passphrase">,
): Promise<void> {
  const { tls } = spec;
  if (tls === undefined || (tls.ca.kind === "own" && tls.supplied === undefined && tls.suppliedClient === undefined))
    return;
  const problems = await checkSupplied(spec, { passphrase });
  if (problems.length > 0) throw new QuorateErrors(problems);
}
