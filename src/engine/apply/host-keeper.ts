/** With a cluster file, a run locks the hosts, copies its journal to them, and records the members. */
import type { Host, HostObservation } from "../../adapters/host/host.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { adviceOf } from "../../base/errors/advised.ts";
import { everyPlace, memberNamed } from "../../cluster-file/spec.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { Observation } from "../observe/observation.ts";
import { completed, observeLinkedEndpoints } from "../observe/observe.ts";
import { questionFor } from "../observe/question.ts";
import { stateOwnerOf } from "../plan/desired.ts";
import { withProvenVoters } from "../plan/stalled-voters.ts";
import { goals } from "../plan/goals/goals.ts";
import type { Plan } from "../plan/plan.ts";
import { leftAloneIn } from "../plan/left-alone.ts";
import { kindOf, needsOf } from "../steps/kinds.ts";
import { isLockNeed } from "../steps/needs.ts";
import { pullRecords, pushRecords } from "./exchange-records.ts";
import { settleUsers } from "./settle-users.ts";
import type { Keeper } from "./keeper.ts";
import { recordKnownMembers, recordMemberList, recordReached, recordUnexpectedMembers } from "./known-members.ts";
import { isWriteFailure, takeLock } from "./lock.ts";
import { clientFactsOf } from "../observe/clients/client-facts-of.ts";
import type { ClientsObservation } from "../observe/clients/client-observation.ts";
import { observeClients } from "../observe/clients/observe-clients.ts";
import { recordClients } from "./record-clients.ts";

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
