/** `quorate serve --install`. It is a system unit, because the sandbox of a user's unit hides root's files from ssh. */
import { hostname } from "node:os";
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { byHand, joined, repeating } from "../../base/errors/advice.ts";
import { demandLinux } from "../../base/files/demand-linux.ts";
import { makeFolders, ownerOf } from "../../adapters/schedule/account.ts";
import { programFolders } from "../../adapters/schedule/environment.ts";
import { sandboxOf } from "../../adapters/schedule/sandbox.ts";
import { needsOf } from "../../serve/web/needs.ts";
import { pageAnswers } from "../../serve/web/probe.ts";
import { wordsOf } from "../connection/from-flags.ts";
import { runJobVerb } from "../install-job.ts";
import { exit, type Session } from "../session.ts";
import { keyArguments } from "../vault-options.ts";
import type { Configured, ServeOptions } from "./options.ts";
import { reachLines } from "./reach.ts";
import { howToWriteFile } from "../../cluster-file/file-advice.ts";

const startTimeoutMs = 60_000;

export async function install(
  session: Session,
  { config, file, args, connect }: Configured,
  options: ServeOptions,
): Promise<number> {
  demandLinux("a unit of systemd");
  const { cwd, env } = session.terminal;
  const { dryRun = false, show = false, remove = false } = options;
  if (connect !== undefined && !remove)
    throw new QuorateError("E_USAGE", "a unit needs a file that names the cluster", {
      remedies: [howToWriteFile(await connect()), joined(", and ", repeating`run this command without these flags`)],
    });
  if (!dryRun && !show && process.getuid?.() !== 0)
    throw new QuorateError("E_PERMISSION", "only root may change the units of the system", {
      remedies: [
        repeating`run the same command with sudo`,
        joined("; ", byHand`the service runs as the owner of the cluster's records`),
      ],
    });
  const named = (flag: string, path: string | undefined): string[] => (path ? [flag, resolve(cwd, path)] : []);
  const job = {
    ...{ name: "quorate-serve", description: "quorate: monitor of etcd clusters", file, records: config.stateDir },
    args: [
      ...["serve", ...args, ...keyArguments(session, options)],
      ...(remove || show ? [] : accessArguments(session)),
      ...named("--passphrase-file", options.passphraseFile),
      ...named("--sudo-password-file", options.sudoPasswordFile),
    ],
  };
  const how = { ...options, system: true };
  // Removing must work when the cluster files are gone.
  if (remove) return runJobVerb(session, { ...job, uid: 0 }, how);
  const needs = needsOf(config, env);
  const owner = await ownerOf(needs.records, env);
  const writable = [...needs.writable, owner.cache];
  if (!dryRun && !show) await makeFolders(owner, writable);
  const sandbox = sandboxOf({ ...needs, writable, programs: programFolders(env) });
  const code = await runJobVerb(session, { ...job, uid: owner.uid, sandbox }, how);
  if (dryRun || code !== exit.done) return code;
  if (!(await pageAnswers(config, startTimeoutMs)))
    throw new QuorateError("E_SCHEDULE", `the unit is installed, but nothing answers at ${config.url}`, {
      next: "read `journalctl -u quorate-serve`",
    });
  session.print(...reachLines(config));
  if (config.isLocal) session.print(`  tunnel     ssh -L ${config.port}:${new URL(config.url).host} ${hostname()}`);
  if (config.monitor.notify?.mail !== undefined)
    session.warn("! The unit forbids setuid and setgid, which the sendmail of Postfix and Exim needs; use msmtp.");
  return exit.done;
}

/** The user and the timeouts. A unit can be read by everybody, so its password must be in a file. */
function accessArguments({ access, terminal }: Session): string[] {
  const passwordFile = access.passwordFile ?? (access.user && terminal.env["QUORATE_PASSWORD_FILE"]);
  if (access.user !== undefined && (!passwordFile || access.password !== undefined))
    throw new QuorateError("E_USAGE", "a unit can neither contain a password nor ask for one", {
      next: "give --user NAME with --password-file",
    });
  return wordsOf({ ...access, passwordFile: passwordFile ? resolve(terminal.cwd, passwordFile) : undefined });
}
