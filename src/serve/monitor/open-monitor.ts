import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { Fleet } from "./fleet.ts";
import { pauseFrom, setPause } from "./heal/pause.ts";
import { historyOf } from "./history.ts";
import { limitOf, repeat } from "./loop.ts";
import type { Monitor, MonitorOptions } from "./monitor.ts";
import { channelsOf } from "./notify/channels.ts";
import { startPing } from "./notify/ping.ts";
import { messageOf } from "./problems.ts";
import { perform, prepare } from "./runs/actions.ts";
import { repairContext } from "./runs/repair-context.ts";
import { pacesOf } from "./settings.ts";
import { stateOf } from "./state-of.ts";
import type { Change, HealingPause, HealingState } from "./state.ts";
import type { Shared, Watched } from "./watched.ts";

/**
 * Start observing. Resolves when the cluster files have been read; until its first observation, a cluster is unknown.
 * @throws QuorateError E_NO_FILE when none of the files and folders exists
 */
export async function openMonitor(options: MonitorOptions): Promise<Monitor> {
  const { settings, cwd, log, connection } = options;
  const paths = (settings.clusters ?? ["cluster.yaml"]).map((path) => resolve(cwd, path));
  if (connection === undefined && !paths.some((path) => existsSync(path)))
    throw new QuorateError("E_NO_FILE", `there is no file ${paths.join(", ") || "to observe"}`);
  const listeners = new Set<(change: Change) => void>();
  const logged = async (work: () => void): Promise<void> => {
    try {
      work();
    } catch (error) {
      log({ level: "error", message: messageOf(error) });
    }
  };
  const shared: Shared = {
    ...{ ...options, paces: pacesOf(settings), channels: channelsOf(options) },
    limits: { surveys: limitOf(32), examinations: limitOf(4), jobs: limitOf(4) },
    emit: (change) => listeners.forEach((listener) => void logged(() => listener(change))),
  };
  const fleet = new Fleet(paths, shared);
  if (connection === undefined) fleet.scan();
  else fleet.connect(connection);
  const all = (): Watched[] => [...fleet.byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  const scan = (): Promise<void> => logged(() => fleet.scan());
  const loops = connection === undefined ? [repeat(scan, () => shared.paces.api, shared.paces.api)] : [];
  if (settings.notify?.ping !== undefined) loops.push(startPing(settings.notify.ping, shared, all));
  const named = (id: string): Watched => {
    const watched = fleet.byId.get(id);
    if (watched === undefined) throw new QuorateError("E_USAGE", `no cluster has the ID ${id}`);
    return watched;
  };
  const loaded = (id: string): Watched | undefined => fleet.byId.get(id)?.loaded && named(id);
  let closed: Promise<unknown> | undefined;
  return {
    list: () => all().map(stateOf),
    get: (id) => (fleet.byId.has(id) ? stateOf(named(id)) : undefined),
    history: (id) => (fleet.byId.has(id) ? historyOf(named(id).memory.points) : undefined),
    examination: (id) => fleet.byId.get(id)?.examiner.examination,
    examine(id) {
      named(id).examiner.request();
      named(id).wake("examinations");
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    runs: async (id, before) => loaded(id)?.asking((cluster) => named(id).runs.page(cluster, before)) ?? [],
    run: async (id, run) => loaded(id)?.asking((cluster) => named(id).runs.view(cluster, run)),
    prepare: async (id, action) => prepare(named(id), action),
    perform: async (id, action, digest, who, acceptsLoss, acceptsNoAuth) =>
      perform(named(id), action, { digest, who, acceptsLoss, acceptsNoAuth }),
    pause: async (id, who, forMs) => changePause(named(id), who, pauseFrom(Date.now(), who, forMs)),
    resume: async (id, who) => changePause(named(id), who, undefined),
    close: async () => void (await (closed ??= Promise.all([...loops.map((loop) => loop.stop()), fleet.close()]))),
  };
}

async function changePause(watched: Watched, who: string, pause: HealingPause | undefined): Promise<HealingState> {
  const { connection } = watched.loaded ?? watched.demandFile();
  const context = repairContext(watched, connection, { command: "quorate serve (pause of healing)" });
  const warn = (line: string): void => watched.log("warn", line);
  await setPause({ ...context, options: { ...context.options, warn } }, connection, pause);
  watched.log("info", `healing was ${pause === undefined ? "resumed" : "paused"} by ${who}`);
  watched.healer.checkHolds();
  watched.changed();
  return watched.healer.state;
}
