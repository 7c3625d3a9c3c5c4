/** Puts the state of a cluster together. Stale observations are left out, so that they are unknown and not wrong. */
import { mostSevereFirst } from "../../engine/diagnosis/advice/advise.ts";
import { connectionFlags } from "../../cluster-file/connection.ts";
import { fileWords } from "./cluster-files.ts";
import { driftOf } from "./drift.ts";
import { figuresOf } from "./figures.ts";
import { incidentViews } from "./heal/incidents.ts";
import { withSpeed } from "../../jobs/watch/metrics.ts";
import { unavailableIn } from "./runs/unavailable.ts";
import { schedulesOf } from "./schedule/due.ts";
import { connectionSettingsOf, settingsOf } from "./setting-rows.ts";
import type { ClusterState, MemberState } from "./state.ts";
import type { Watched } from "./watched.ts";
import { advisedCommand, type Invocation } from "../../base/errors/advised-command.ts";

export function stateOf(watched: Watched): ClusterState {
  const state = observedStateOf(watched);
  const repair = watched.examiner.examined?.repair;
  const connection = watched.loaded?.connection;
  const hasUnreadVolumes = connection?.workload !== undefined && connection.canRepair === true;
  return {
    ...state,
    figures: figuresOf(withSpeed(state.members, watched.metrics.fresh)),
    unavailable: unavailableIn({ state, repair, hasUnreadVolumes, isBusy: watched.busy !== undefined }),
  };
}

function observedStateOf(watched: Watched): ClusterState {
  const { id, name, file, fileProblems, memory, api, hosts, hashes, backups, rehearsals, archiver } = watched;
  const { spec } = watched;
  const connection = watched.loaded?.connection;
  const { hosts: hostStates, certificates, advice, plan, clients, clientHosts } = hosts.fresh ?? {};
  const members: readonly MemberState[] | undefined =
    api.fresh?.members ??
    connection?.members.map(({ name, client: { url } }) => ({ name, url, role: "unknown", desired: true }));
  const { words } = connection ?? { words: fileWords(file, watched.shared.cwd) };
  const present = { words, keyWords: watched.shared.keyWords };
  return {
    ...{ id, name, file, fileProblems, health: "unknown", ...api.fresh },
    flags: connectionFlags(present),
    flagsOf: { backup: flagsOf(present, "backup"), restore: flagsOf(present, "restore") },
    ...(connection !== undefined && spec === undefined && { withoutHosts: { flags: connectionFlags(connection) } }),
    observed: { api: api.freshness, hosts: hosts.freshness, hashes: hashes.freshness, backups: backups.freshness },
    members: (members ?? []).map((one) => ({
      ...{ ...one, learnerSince: memory.learners[one.name], host: hostStates?.[one.name] },
    })),
    certificates,
    clients,
    clientHosts,
    advice:
      advice && mostSevereFirst([...advice, ...(backups.fresh?.advice ?? []), ...(rehearsals.fresh?.advice ?? [])]),
    archive: archiver.state,
    hashes: hashes.fresh,
    backups: backups.fresh?.state,
    rehearsals: rehearsals.fresh?.state,
    diagnosis: watched.examiner.diagnosis,
    leaderChanges: memory.leaderChanges,
    alerts: memory.alerts,
    pastAlerts: memory.pastAlerts,
    incidents: incidentViews(watched.healer.incidents.all, spec?.replacements ?? []),
    healing: connection && watched.healer.state,
    // The plan is that of the last valid file, which `quorate up` would not apply.
    drift: plan === undefined || fileProblems.length > 0 ? undefined : driftOf(plan, watched),
    runs: watched.runs.rows,
    // A drill is recorded as unfinished from its start.
    drills: (watched.drills ?? []).filter(
      ({ run, unfinished }) => unfinished !== true || !watched.runs.isRunning(run ?? ""),
    ),
    schedules: schedulesOf(watched),
    settings: spec === undefined ? connectionSettingsOf(connection) : settingsOf(spec),
    duty: watched.duty ?? { role: "undecided" },
  };
}

function flagsOf(present: Invocation, verb: string): string {
  const command = advisedCommand(present, [verb]);
  return connectionFlags({ words: command.slice(command.indexOf(verb) + 1) });
}
