/** Examines hosts that are in no cluster file. */
import type { Host } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Clock } from "../../../base/time/clock.ts";
import { within } from "../../../base/time/within.ts";
import { memberOnMachine, serviceOf } from "../../../cluster-file/machines-spec.ts";
import type { ClusterEvidence, SourceReport } from "../../../engine/diagnosis/evidence/cluster-evidence.ts";
import { unfinishedIn } from "../../../engine/diagnosis/evidence/compared.ts";
import type { Peer } from "../../../engine/observe/peer-routes.ts";
import { questionAbout } from "../../../engine/observe/question.ts";
import { recoveryPath } from "../../../engine/observe/recovery-record.ts";
import { restoreRecordPath } from "../../../engine/observe/restore-record.ts";
import type { DiscoveredMember } from "../../connect/discovery/discovered-member.ts";
import { findMember, type FoundMember } from "../../connect/discovery/find-member.ts";
import { peersAmong } from "../../connect/discovery/peers.ts";
import type { Target } from "../../connect/discovery/target.ts";
import { placementOf } from "../../connect/machines/on-machine.ts";
import { whyOf } from "../../connect/machines/why.ts";
import { examineHost, unreachedHost, type HostOptions } from "./examine-host.ts";
import type { ExaminedHost } from "./host-subject.ts";
import { prepareTrial } from "./prepare-trial.ts";
import { certificatesOfFound, subjectOfFound } from "./found-subject.ts";

export interface TargetHost {
  readonly target: Target;
  /** With a deadline. */
  readonly host: Host;
}

export interface ExaminedTargets {
  /** The members that were found, and the known members whose hosts did not answer. */
  readonly hosts: readonly ExaminedHost[];
  /** About the other targets. */
  readonly sources: readonly SourceReport[];
  /** Of the targets that have a member. */
  readonly found: readonly FoundMember[];
  readonly unfinished?: ClusterEvidence["unfinished"];
}

export interface TargetOptions extends HostOptions {
  readonly unit?: string | undefined;
  /** In place of the usual search for a host's member. */
  readonly find?: typeof findMember;
}

/** How long a host waits for the others to name their peer ports. */
const peersMs = 1_500;

/** All hosts in parallel. Changes nothing, and never rejects because of a host. */
export async function examineTargets(
  targets: readonly TargetHost[],
  clock: Pick<Clock, "now" | "sleep">,
  options: TargetOptions,
): Promise<ExaminedTargets> {
  const known: DiscoveredMember[] = [];
  const reached: { host: Host; found: FoundMember }[] = [];
  async function search({ host, target }: TargetHost): Promise<FoundMember | QuorateError> {
    try {
      const found = await (options.find ?? findMember)(host, target, options.unit);
      known.push(found.member);
      reached.push({ host, found });
      return found;
    } catch (error) {
      if (error instanceof QuorateError) return error;
      throw error;
    }
  }
  const searches = targets.map((target) => ({ ...target, finding: search(target) }));
  const everySearch = Promise.allSettled(searches.map(({ finding }) => finding));
  const outcomes = await Promise.all(
    searches.map(async ({ host, target, finding }): Promise<ExaminedHost | Failure> => {
      const found = await finding;
      if (found instanceof QuorateError) return { error: found, host, target };
      await within(peersMs, everySearch, undefined);
      const examined = await examineHost(host, subjectOfFound(found, peersAmong(known)), clock, options);
      const { unsafeData } = found.member;
      const trial = await prepareTrial(host, found, examined.logLines);
      const served = certificatesOfFound(found.member);
      return { ...examined, served, ...(unsafeData && { unsafeData }), ...(trial && { trial }) };
    }),
  );
  const peers = peersAmong(known);
  const results = outcomes.map((outcome) => ("error" in outcome ? resultOf(outcome, peers) : outcome));
  return {
    hosts: results.filter((result) => "host" in result),
    sources: results.filter((result) => "kind" in result),
    found: reached.map(({ found }) => found),
    unfinished: await readUnfinished(reached, clock.now()),
  };
}

interface Failure extends TargetHost {
  readonly error: QuorateError;
}

/** These hosts have answered. */
const searchErrors: readonly string[] = ["E_ADOPT_NONE", "E_ADOPT_SEVERAL", "E_NOT_ROOT"];

function resultOf({ error, host, target }: Failure, peers: readonly Peer[]): ExaminedHost | SourceReport {
  const why = whyOf(error, host.name);
  const member = peers.find(({ name, address }) => address === target.host || name === target.host);
  return member === undefined || searchErrors.includes(error.code)
    ? { kind: "host", of: host.name, state: "failed", why }
    : unreachedHost(member.name, why);
}

/**
 * A restore or a recovery that has not ended, by the records on the hosts of members that were found.
 * Only members that can be repaired have such records.
 */
async function readUnfinished(
  searches: readonly { readonly host: Host; readonly found: FoundMember }[],
  now: number,
): Promise<ClusterEvidence["unfinished"]> {
  const reading = searches.map(async ({ host, found }) => {
    const placement = placementOf(found, { kind: "local" });
    if (!found.observed.root || placement.kind !== "placed") return [];
    const member = memberOnMachine(placement.member);
    const texts = [restoreRecordPath(member), recoveryPath(member)];
    const observed = await host.observe({ ...questionAbout(member, serviceOf(placement.member)), texts });
    return [{ member, observed }];
  });
  const read = (await Promise.all(reading)).flat();
  const hosts = Object.fromEntries(read.map(({ member, observed }) => [member.name, observed]));
  const members = read.map(({ member }) => member);
  return unfinishedIn(members, { at: now, hosts, etcd: {}, trust: {} });
}
