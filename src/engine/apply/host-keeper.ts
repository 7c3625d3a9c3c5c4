/** With a cluster file, a run locks the hosts, copies its journal to them, and records the members. */
import type { Host, HostObservation } from "../../adapters/host/host.js";
import { QuorateError } from "../../base/errors/errors.js";
import { adviceOf } from "../../base/errors/advised.js";
import { everyPlace, memberNamed } from "../../cluster-file/spec.js";
import type { HostSite } from "../../world/upkeep-world.js";
import type { Observation } from "../observe/observation.js";
import { completed, observeLinkedEndpoints } from "../observe/observe.js";
import { questionFor } from "../observe/question.js";
import { stateOwnerOf } from "../plan/desired.js";
import { withProvenVoters } from "../plan/stalled-voters.js";
import { goals } from "../plan/goals/goals.js";
import type { Plan } from "../plan/plan.js";
import { leftAloneIn } from "../plan/left-alone.js";
import { kindOf, needsOf } from "../steps/kinds.js";
import { isLockNeed } from "../steps/needs.js";
import { pullRecords, pushRecords } from "./exchange-records.js";
import { settleUsers } from "./settle-users.js";
import type { Keeper } from "./keeper.js";
import { recordKnownMembers, recordMemberList, recordReached, recordUnexpectedMembers } from "./known-members.js";
import { isWriteFailure, takeLock } from "./lock.js";
import { clientFactsOf } from "../observe/clients/client-facts-of.js";
import type { ClientsObservation } from "../observe/clients/client-observation.js";
import { observeClients } from "../observe/clients/observe-clients.js";
import { recordClients } from "./record-clients.js";

interface HostRun extends HostSite {
  readonly plan: Plan;
  readonly versions: readonly string[];
  readonly steal?: boolean;
  readonly recordFile?: () => Promise<void>;
  readonly seenClients?: ClientsObservation | undefined;
}

export function hostKeeper(run: HostRun): Keeper {
  const { spec, world, plan, versions } = run;
  const { fulfilsFile, clearsHosts } = goals[plan.goal];
  const hosts: readonly Host[] = everyPlace(spec)
    .filter(({ name }) => plan.before.members[name]?.reachable === "yes" || leftAloneIn(plan).includes(name))
    .map(({ name }) => world.host(name));
  let locked: readonly string[] = [];
  let noteIssued: (() => Promise<void>) | undefined;
  return {
    owner: stateOwnerOf(spec),
    async lock(holder) {
      noteIssued = await world.shared?.watchIssuing(holder);
      const observed: Record<string, HostObservation> = {};
      async function observeHost(host: Host): Promise<void> {
        observed[host.name] = await host.observe(questionFor(spec, memberNamed(spec, host.name), versions));
      }
      const closed = hosts.filter(({ name }) => isOpenedBy(plan, name));
      const open = hosts.filter((host) => !closed.includes(host));
      const lock = await takeLock(open, holder, {
        steal: run.steal ?? false,
        alongside: observeHost,
        writesOn: ({ name }) => needsLockOf(plan, name),
      }).catch((error: unknown) => {
        throw asChange(error, plan);
      });
      locked = open.map(({ name }) => name).filter((name) => !lock.unwritable.includes(name));
      async function observe(): Promise<Observation> {
        // Every lock is held by now, so the members can be asked while the hosts still answer.
        const [etcd, hasNewRecords] = await Promise.all([
          observeLinkedEndpoints(spec, world),
          pullRecords(
            run,
            open.map(({ name }) => name),
          ),
          lock.alongside,
          ...closed.map(observeHost),
        ]);
        if (hasNewRecords)
          throw new QuorateError("E_CHANGED", "another operator has changed the records since the plan was made");
        const [members, clients] = await Promise.all([observeLocked(run, observed, etcd), observeClientsAgain(run)]);
        return { ...(await withProvenVoters(plan.goal, run, members)), ...clients };
      }
      return { observe, release: lock.release, unwritable: lock.unwritable };
    },
    async recordStart(observation) {
      const formed = await world.ledger.formed();
      await recordMemberList(world, observation);
      await recordUnexpectedMembers(world, spec, observation);
      await recordClients(world, clientFactsOf(spec, observation), "at-start");
      if (plan.goal === "renewed") await world.clients?.renewKept?.();
      if (fulfilsFile === true) {
        if (spec.etcd.version === undefined) await world.ledger.recordVersion(plan.version);
        await recordKnownMembers(world, spec, plan);
      }
      await run.recordFile?.();
      // A runner that is killed takes its records with it.
      if (clearsHosts !== true) await pushRecords(run, locked);
      return formed;
    },
    async recordDone(reached, observation) {
      if (fulfilsFile === true) await recordReached(world, spec, plan, reached);
      await (clearsHosts === true ? world.ledger.forget() : recordMemberList(world, observation));
    },
    async shareRecords() {
      if (clearsHosts === true) return;
      if (plan.goal !== "stopped") await settleUsers(spec, world);
      if (world.shared === undefined) return;
      await noteIssued?.();
      // The run may have given the hosts other CAs.
      await pullRecords(run, locked);
      await pushRecords(run, locked);
    },
    async sendJournal(journal) {
      if (clearsHosts === true) return;
      await Promise.allSettled(hosts.map((host) => host.act(journal.outstanding(memberNamed(spec, host.name)))));
    },
  };
}

/** A client that keeps failing must not change the plan of a restore. Its steps look at its host themselves. */
async function observeClientsAgain(run: HostRun): Promise<Pick<Observation, "clients">> {
  const { seenClients: clients, plan } = run;
  if (clients === undefined) return {};
  return goals[plan.goal].fences === true ? { clients } : observeClients(run, clients);
}

/** The host's next observation tells that it cannot be written, and the next plan goes on without it or is refused. */
function asChange(error: unknown, plan: Plan): unknown {
  if (!(error instanceof QuorateError)) return error;
  const isInTheWay = isWriteFailure(error) && needsLockOf(plan, error.details.where ?? "");
  if (!isInTheWay && error.code !== "E_DISK_HANGS") return error;
  return new QuorateError("E_CHANGED", `a host cannot be written any more; ${error.message}`, error.details);
}

const needsLockOf = ({ stages }: Plan, member: string): boolean =>
  stages.some(({ steps }) => steps.some((step) => step.member === member && needsOf(step).some(isLockNeed)));

const isOpenedBy = ({ stages }: Plan, member: string): boolean =>
  stages.some(({ steps }) => steps.some((step) => step.member === member && kindOf(step).opensHost === true));

async function observeLocked(
  { spec, world, plan }: HostRun,
  observed: Record<string, HostObservation>,
  etcd: Observation["etcd"],
): Promise<Observation> {
  const at = world.clock.now();
  const hosts: Record<string, HostObservation> = {};
  for (const { name } of everyPlace(spec)) {
    hosts[name] = observed[name] ?? { reach: "unreachable", error: unreachableBefore(plan, name) };
  }
  return completed(spec, world, { at, hosts, etcd });
}

function unreachableBefore(plan: Plan, name: string): QuorateError {
  const problem = plan.problems.find(({ member }) => member === name);
  const message = problem?.message ?? `the host of ${name} was unreachable when the plan was made`;
  return new QuorateError("E_HOST_UNREACHABLE", message, { where: name, ...(problem && adviceOf(problem)) });
}
