/** One turn of each loop that observes a cluster. */
import { digestOf } from "../../base/files/digest.ts";
import { milliseconds } from "../../base/time/monotonic.ts";
import { gatherEvidence } from "../../engine/diagnosis/evidence/gather.ts";
import type { SeenMembers } from "../../engine/observe/identify-members.ts";
import { observeMembers } from "../../engine/observe/observe-members.ts";
import type { Goal } from "../../engine/plan/plan.ts";
import { hashCheck } from "../../jobs/status/hash-check.ts";
import { apiOfMembers, observeApi, type ApiState, type Clues, type Diagnosing } from "../../jobs/watch/api.ts";
import { diagnoseObserved } from "../../jobs/watch/evidence.ts";
import { observeNodes } from "../../jobs/watch/hosts.ts";
import { observeMetrics, withSpeed } from "../../jobs/watch/metrics.ts";
import { contextIn, type OpenCluster } from "../../jobs/watch/open-cluster.ts";
import { platformOfCluster } from "../../platforms/of-cluster.ts";
import { driftLine, hasDrifted } from "./drift.ts";
import { claimDuty, dutyLine } from "./duty.ts";
import { addPoint } from "./history.ts";
import { without } from "./notify/alerts.ts";
import { observeVaults } from "./observe/backups.ts";
import { drillsOf } from "./observe/drills.ts";
import { observeHostsState } from "./observe/hosts.ts";
import { observeRehearsals } from "./observe/rehearsals.ts";
import { compareSeenMembers, observeWithoutHosts } from "./observe/without-hosts.ts";
import { messageOf } from "./problems.ts";
import type { DrillState, Duty, HashState } from "./state.ts";
import type { Watched } from "./watched.ts";

const healthLine = ({ health, verdict, leader = "none" }: ApiState): string =>
  `${health}: ${verdict?.summary}; leader ${leader}`;

/** Changes when a member's state does, which makes what its host showed outdated. */
const memberStates = ({ members }: ApiState): string => members.map(({ role, healthy }) => `${role} ${healthy}`).join();

async function seeMembers(watched: Watched, { connection, world }: OpenCluster): Promise<SeenMembers> {
  const { loaded } = watched;
  const seen = await observeMembers(connection, world, watched.listing);
  if (loaded === watched.loaded) watched.listing = seen.listing;
  return seen;
}

export async function apiTurn(watched: Watched): Promise<void> {
  const begun = milliseconds();
  await observeState(watched);
  watched.wake("examinations");
  const state = watched.api.value;
  if (state !== undefined && !watched.signal.aborted) await watched.healer.see(state, begun);
}

async function observeState(watched: Watched): Promise<void> {
  const before = watched.api.value;
  const diagnosing: Diagnosing = (evidence) => diagnoseObserved(evidence, watched.metrics.fresh, watched.changedAt);
  const observe = (clues?: Clues): Promise<ApiState> =>
    watched.asking(async (cluster) =>
      cluster.hosts === undefined
        ? apiOfMembers(await seeMembers(watched, cluster), cluster.world, diagnosing)
        : observeApi(cluster.hosts.spec, cluster.hosts.world, diagnosing, clues, watched.nodes.fresh?.hosts),
    );
  const now = await watched.api.take(async () => {
    const clues = watched.clues.fresh;
    const first = await observe(clues);
    const isNews = before === undefined || memberStates(first) !== memberStates(before);
    if (isNews) {
      watched.clues.forget();
      watched.changedAt = Date.now();
    }
    // Bad news is confirmed first: requests also time out when this process was stalled.
    const isConfirmed = first.health === before?.health && !(isNews && clues !== undefined);
    return first.health === "healthy" || isConfirmed ? first : observe();
  });
  // Closed connections say nothing about the cluster.
  if (watched.signal.aborted) return;
  if (now.health !== "healthy" && watched.clues.value === undefined) watched.wake("clues");
  if (now.clusterId !== undefined && now.clusterId !== (watched.clusterId ?? now.clusterId)) forgetHashes(watched);
  const hasHosts = watched.spec !== undefined;
  if (!hasHosts && now.clusterId !== undefined && now.clusterId !== watched.clusterId) {
    // The records are found by the cluster's ID, which a world asks for only once.
    if (before !== undefined) watched.kept.renew();
    watched.wake("duty", "runs", "backups");
  }
  watched.clusterId = now.clusterId ?? watched.clusterId;
  const [{ memory }, at] = [watched, Date.now()];
  const { members, leader = memory.leader } = now;
  if (memory.leader !== undefined && leader !== memory.leader) memory.leaderChanges += 1;
  memory.leader = leader;
  const learners = members.filter(
    ({ name, role, voter, memberId }) =>
      role === "learner" || (voter === undefined ? name in memory.learners : !voter && memberId !== undefined),
  );
  memory.learners = Object.fromEntries(learners.map(({ name }) => [name, memory.learners[name] ?? at]));
  // Endpoints alone would replace the members in the history.
  if (hasHosts || watched.listing !== undefined) {
    const measured = withSpeed(members, watched.metrics.fresh);
    addPoint(memory.points, { at, leaderChanges: memory.leaderChanges, members: measured }, watched.api.staleAfterMs);
  }
  if (before === undefined) watched.wake("metrics");
  if (before !== undefined && healthLine(before) === healthLine(now)) return;
  watched.log(now.health === "healthy" ? "info" : "warn", healthLine(now));
  if (before === undefined) return;
  watched.wake("save", "hosts", "nodes");
  if (now.health === "healthy" && watched.hashes.value?.verdict !== "equal") watched.wake("hashes");
}

/** Reads the hosts with the members' logs, in which the next verdict finds its causes. */
export async function cluesTurn(watched: Watched): Promise<void> {
  if (watched.spec === undefined || (watched.api.fresh?.health ?? "healthy") === "healthy") return;
  await watched.clues.take(async () => {
    const { observation } = await watched.shared.limits.surveys(() => watched.observing(gatherEvidence));
    return observation;
  });
  watched.wake("examinations");
}

export async function nodesTurn(watched: Watched): Promise<void> {
  if (watched.spec === undefined || platformOfCluster(watched.spec).hasControlPlane !== true) return;
  await watched.nodes.take(() => watched.shared.limits.surveys(() => watched.observing(observeNodes)));
}

export async function metricsTurn(watched: Watched): Promise<void> {
  const members = watched.api.fresh?.members;
  if (members === undefined) return;
  await watched.metrics.take(() =>
    watched.asking(({ world }) => observeMetrics(members, world, watched.metrics.fresh)),
  );
}

/** After a restore or a recovery, the compared data no longer exists. */
function forgetHashes(watched: Watched): void {
  watched.hashes.forget();
  watched.wake("hashes");
}

export async function hostsTurn(watched: Watched): Promise<void> {
  const { plan } = await watched.hosts.take(() =>
    watched.shared.limits.surveys(() =>
      watched.asking(async (cluster) =>
        cluster.hosts === undefined
          ? observeWithoutHosts(await seeMembers(watched, cluster), cluster.world)
          : observeHostsState(cluster.hosts.spec, cluster.hosts.world, {
              text: watched.loaded?.text ?? "",
              env: watched.shared.env,
            }),
      ),
    ),
  );
  const { memory } = watched;
  if (plan === undefined || watched.signal.aborted || hasDrifted(plan) === (memory.pendingSince !== undefined)) return;
  memory.pendingSince = hasDrifted(plan) ? Date.now() : undefined;
  watched.log("info", hasDrifted(plan) ? `differs from its file: ${driftLine(plan)}` : "is as its file says");
  watched.wake("save");
}

export async function hashesTurn(watched: Watched): Promise<void> {
  const compare = async (cluster: OpenCluster): Promise<HashState> => {
    if (cluster.hosts === undefined) return compareSeenMembers(await seeMembers(watched, cluster), cluster.world);
    const { verdict, revision, odd } = await hashCheck(contextIn(cluster, { command: "quorate hash-check (serve)" }));
    return { verdict, revision: revision?.toString(), odd };
  };
  const { verdict } = await watched.hashes.take(() => watched.shared.limits.surveys(() => watched.asking(compare)));
  if (verdict === "differ") watched.examiner.request();
}

export async function backupsTurn(watched: Watched): Promise<void> {
  await watched.backups.take(() =>
    watched.asking(({ connection, world }) => observeVaults(connection, world, watched.backups.value)),
  );
}

export async function rehearsalsTurn(watched: Watched): Promise<void> {
  const hasTestedBackup = watched.backups.fresh?.state?.latestProven !== undefined;
  await watched.rehearsals.take(() => watched.asking((cluster) => observeRehearsals(cluster, hasTestedBackup)));
}

export const journalsTurn = (watched: Watched): Promise<void> =>
  watched.asking((cluster) => watched.runs.readHosts(cluster));

const drillsIn = async ({ hosts }: OpenCluster): Promise<DrillState[]> =>
  hosts === undefined ? [] : drillsOf(hosts.spec, hosts.world);

const replacesData: readonly Goal[] = ["restored", "recovered", "rebuilt"];

export async function runsTurn(watched: Watched): Promise<void> {
  const isFirst = watched.drills === undefined;
  if (isFirst) await journalsTurn(watched);
  const changed = await watched.asking((cluster) => watched.runs.refresh(cluster));
  const drills = changed.filter(
    ({ events: [first] }) => first?.type === "run-started" && first.plan?.goal === "drilled",
  );
  watched.memory.drilledAt = drills[0]?.row.at ?? watched.memory.drilledAt;
  if (isFirst) watched.drills = await watched.asking(drillsIn);
  if (isFirst || changed.length === 0) return;
  for (const { row } of changed) watched.shared.emit({ type: "run", id: watched.id, run: row.run });
  for (const { row, events } of changed.toReversed())
    if (events[0]?.type === "run-started") watched.healer.noteRun(row);
  watched.changed();
  const ended = changed.filter(({ row }) => row.outcome !== "running");
  if (ended.length > 0) watched.wake("backups");
  if (ended.some(({ events }) => events[0]?.type === "run-started")) {
    watched.examiner.outdate();
    watched.clues.forget();
    watched.wake("api", "records", "hosts", "duty");
  }
  if (ended.some(({ events: [first] }) => first?.type === "run-started" && replacesData.includes(first.plan?.goal)))
    forgetHashes(watched);
  if (ended.length > 0 && watched.hashes.value?.verdict !== "equal") watched.wake("hashes");
}

/** Follows what runs change in the operator's records: members, CAs, the client certificate, exports and drills. */
export function recordsTurn(): (watched: Watched) => Promise<void> {
  let before: string | undefined;
  return (watched) =>
    watched.asking(async ({ hosts }) => {
      if (hosts === undefined) return;
      const { spec, world } = hosts;
      watched.drills &&= await drillsOf(spec, world);
      const [members, client] = [await world.ledger.knownMembers(), await world.authority.storedClient()];
      const now = digestOf(JSON.stringify([members, client?.ca, client?.cert, await world.ledger.exports()]));
      if (now !== (before ?? now)) {
        watched.kept.renew();
        watched.wake("duty", "api", "hosts");
      }
      before = now;
    });
}

export async function dutyTurn(watched: Watched): Promise<void> {
  const everyMs = watched.shared.paces.standby;
  const duty = await watched
    .asking(async ({ hosts, world }) =>
      hosts === undefined
        ? watched.folderLease.claim(await world.recordsFolder(), everyMs)
        : claimDuty(hosts.spec, hosts.world, watched.self, everyMs),
    )
    .catch((error: unknown): Duty => ({ role: "undecided", why: messageOf(error) }));
  if (watched.signal.aborted) return;
  const before = watched.duty;
  watched.duty = duty;
  if (duty.role !== "standby" && !watched.ownsMemory) {
    // The process that was active may have used the same folder.
    const { reported, outbox, jobs, alerts, incidents, healing } = (before && watched.stored()) ?? watched.memory;
    Object.assign(watched.memory, {
      reported,
      outbox,
      jobs,
      incidents,
      healing,
      alerts: [...alerts, ...without(watched.memory.alerts, alerts)],
    });
    watched.ownsMemory = true;
  }
  if (duty.role === "standby" && watched.memory.reported.length + watched.memory.outbox.length === 0)
    watched.ownsMemory = false;
  const lineOf = (one: Duty): string => dutyLine(one, watched.loaded === undefined || watched.spec !== undefined);
  if (before === undefined || lineOf(before) !== lineOf(duty)) {
    watched.log(duty.role === "undecided" ? "warn" : "info", [lineOf(duty), duty.why ?? []].flat().join("; "));
    watched.wake("schedules", "archive", "spares");
  }
  await watched.kept.closeReplaced();
}
