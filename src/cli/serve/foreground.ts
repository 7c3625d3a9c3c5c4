/** Runs the monitor and the page until a signal ends them. */
import { once } from "node:events";
import { setFlagsFromString } from "node:v8";
import type { Log, MonitorOptions } from "../../serve/monitor/monitor.ts";
import { openMonitor } from "../../serve/monitor/open-monitor.ts";
import { auditFileOf, serve } from "../../serve/web/serve.ts";
import { openConnection, openWorld } from "../../world/open.ts";
import { withAccessFlags } from "../connection/access.ts";
import { onInterrupt } from "../interrupt.ts";
import { secretsOf } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { storeOptionsOf } from "../vault-options.ts";
import { demandFitTrust } from "../../jobs/connect/file-context.ts";
import type { Configured, ServeOptions } from "./options.ts";
import { openBrowser, reachLines } from "./reach.ts";

/** For the current stage of a run, after SIGTERM. systemd kills after 90 s. */
const graceMs = 80_000;

/** On a machine with much memory, V8 lets garbage grow to three times the live heap before it collects. */
const smallHeap = "--heap-growing-percent=30";

export async function runInForeground(
  session: Session,
  configured: Configured,
  options: ServeOptions,
): Promise<number> {
  setFlagsFromString(smallHeap);
  const { config } = configured;
  const { env, interactive } = session.terminal;
  const { keyWords } = session;
  const log = logOf(session);
  const connection = await configured.connect?.();
  // A password is asked for, and files that cannot be used are refused, before the page is served.
  if (connection === undefined) await withAccessFlags(session, { name: "", members: [] });
  else await (await openConnection(connection, { env })).close();
  // A question at the terminal would stop a scheduled run until somebody comes by.
  const unattended = { ...session, terminal: { ...session.terminal, interactive: false } };
  const open: MonitorOptions["open"] = async (spec, how) => {
    const secrets = secretsOf(unattended, options);
    if (!how.observing) await demandFitTrust(spec, secrets);
    const warn = (message: string): void => log({ level: "warn", cluster: spec.name, message });
    const backup = storeOptionsOf(unattended, options);
    // The flags that name containers are in their connection already.
    const withLogin = connection === undefined ? await withAccessFlags(session, spec) : spec;
    return openWorld(withLogin, { ...secrets, ...how, warn, backup });
  };
  const connect: MonitorOptions["connect"] = async (one) =>
    openConnection(one === connection ? one : await withAccessFlags(session, one), {
      env,
      backup: storeOptionsOf(unattended, options),
    });
  const { cwd, stateDir, monitor: settings, url, tokenDir: tokens } = config;
  const { signal, release } = onInterrupt(session, undefined, graceMs);
  const stopped = once(signal, "abort");
  try {
    const monitor: MonitorOptions = { settings, cwd, env, stateDir, open, connect, connection, keyWords, log };
    const serving = await serve(config, () => openMonitor(monitor), { log, signal });
    const { fingerprint } = serving;
    const link = serving.signInLink();
    session.event({ type: "serving", url, tokens, audit: auditFileOf(config), fingerprint });
    session.print("", ...reachLines(config), ...(fingerprint ? [`  SHA-256    ${fingerprint}`] : []), "");
    // Only at a terminal: any other output may be a log.
    if (interactive) session.print("This link signs you in once, within ten minutes:", `  ${link}`, "");
    if (options.open === true) await openBrowser(session, config, link);
    await stopped;
    await serving.close();
    return exit.done;
  } finally {
    release();
  }
}

const logOf =
  (session: Session): Log =>
  ({ level, cluster, message }) => {
    const at = new Date().toISOString();
    session.event({ type: "log", at, level, cluster, message });
    // A line break in the text of a host or a caller must not forge a line of the log.
    const text = `${cluster === undefined ? "" : `${cluster}: `}${message}`.replaceAll("\n", " ");
    session.print(`${at.slice(0, 19)}Z ${level.padEnd(5)} ${text}`);
  };
