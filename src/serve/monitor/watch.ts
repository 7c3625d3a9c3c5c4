/** The loops of one cluster. Each has its own pace, so that a host that hangs does not delay an alert. */
import { markersTurn } from "./heal/markers.ts";
import { sparesTurn } from "./heal/spares.ts";
import { repeat } from "./loop.ts";
import { deliver, raiseAlerts } from "./notify/outbox.ts";
import { mayHaveNews } from "./observe/backup-signs.ts";
import { messageOf } from "./problems.ts";
import { backupPingTurn } from "./schedule/backup-ping.ts";
import { runDue } from "./schedule/run-due.ts";
import {
  apiTurn,
  backupsTurn,
  cluesTurn,
  dutyTurn,
  hashesTurn,
  hostsTurn,
  journalsTurn,
  metricsTurn,
  nodesTurn,
  recordsTurn,
  rehearsalsTurn,
  runsTurn,
} from "./turns.ts";
import type { Watched } from "./watched.ts";
import { stopsTurn } from "./heal/stops.ts";

const liveRunMs = 1_000;
const saveMs = 60_000;
const longestRetryMs = 300_000;

/** @param delayMs before the first turns, so that the clusters are not all observed at the same moment */
export function watch(watched: Watched, delayMs: number): void {
  const { paces, channels } = watched.shared;

  /** A turn that throws is repeated after pauses that double, and its error is logged once. */
  function loop(name: string, pauseMs: () => number, turn: (watched: Watched) => Promise<void>): void {
    let [failures, logged] = [0, ""];
    async function guarded(): Promise<void> {
      try {
        await turn(watched);
        [failures, logged] = [0, ""];
      } catch (error) {
        if (messageOf(error) !== logged && !watched.signal.aborted) watched.log("error", messageOf(error));
        [failures, logged] = [failures + 1, messageOf(error)];
      }
    }
    const pause = (): number =>
      failures === 0 ? pauseMs() : Math.min(paces.api * 2 ** (failures - 1), longestRetryMs);
    // Rare turns cost more, so they are spread further.
    watched.loops.set(name, repeat(guarded, pause, delayMs * (pauseMs() > paces.standby ? 4 : 1)));
  }
  const withFile: typeof loop = (name, pauseMs, turn) =>
    loop(name, pauseMs, async () => watched.loaded && turn(watched));
  const observer: typeof loop = (name, pauseMs, turn) =>
    withFile(name, pauseMs, () => turn(watched).finally(() => watched.wake("alerts")));

  const isRunning = (): boolean => watched.runs.rows.some(({ outcome }) => outcome === "running");
  // A problem that may be brief is checked again before it becomes an alert.
  let rechecks = 0;
  function hostsPause(): number {
    const { transient, hosts = {}, plan } = watched.hosts.value ?? {};
    rechecks = transient === true || Object.values(hosts).some((host) => host?.reachable === false) ? rechecks + 1 : 0;
    // The page offers no Apply until it sees that somebody has removed the cause of the refusal.
    const usual = plan?.refused === true ? Math.min(paces.hosts, paces.examinations) : paces.hosts;
    return Math.min(usual, rechecks === 0 ? Infinity : paces.api * 2 ** rechecks);
  }

  // First, since a host answers in order, and the lease must not wait for an observation.
  loop("duty", () => paces.standby, dutyTurn);
  observer("api", () => paces.api, apiTurn);
  withFile("clues", () => paces.api, cluesTurn);
  withFile("nodes", () => paces.clues, nodesTurn);
  withFile("metrics", () => paces.metrics, metricsTurn);
  withFile("examinations", () => paces.api, examinationTurn);
  observer("hosts", hostsPause, hostsTurn);
  observer("hashes", () => paces.hashes, hashesTurn);
  observer("backups", () => paces.backups, backupsTurn);
  withFile("backup-signs", () => paces.api, backupSignsTurn);
  withFile("rehearsals", () => paces.api, rehearsalsTurn);
  withFile("runs", () => Math.min(paces.api, isRunning() ? liveRunMs : Infinity), runsTurn);
  withFile("records", () => (isRunning() ? paces.api : paces.standby), recordsTurn());
  withFile("journals", () => paces.standby, journalsTurn);
  withFile("schedules", () => paces.api, runDue);
  withFile("ping", () => paces.api, backupPingTurn());
  withFile("healing", () => paces.api, healingTurn);
  withFile("spares", () => paces.standby, sparesTurn);
  withFile("markers", () => paces.api, markersTurn);
  withFile("stops", () => paces.api, stopsTurn);
  withFile("archive", () => paces.api, archiveTurn);
  loop("alerts", () => 2 * paces.api, alertsTurn);
  loop("save", () => saveMs, saveTurn);
  for (const channel of channels) loop(channel.key, () => paces.api, deliver.bind(undefined, watched, channel));
}

async function backupSignsTurn(watched: Watched): Promise<void> {
  if (mayHaveNews(watched.backups, Date.now())) watched.wake("backups");
}

const alertsTurn = (watched: Watched) => raiseAlerts(watched).finally(() => watched.changed());
const examinationTurn = (watched: Watched) => watched.examiner.turn();
const healingTurn = (watched: Watched) => watched.healer.turn();
const archiveTurn = (watched: Watched) => watched.archiver.turn();
const saveTurn = (watched: Watched) => watched.save();
