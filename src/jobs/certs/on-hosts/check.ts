/** Reads the hosts again after a renewal, and waits until new connections show its result. */
import { byHand, namesText, quorate, onlyIf, otherwise } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { isOfClient, leavesOn, placeOf, type Leaf } from "./leaves.ts";
import { probeFor } from "./probes.ts";
import { checkClient, checkMember, listenersOn } from "./prove.ts";
import type { ConnectionCheck } from "./report.ts";
import type { HostSurvey } from "./survey.ts";
import { openPorts } from "../../../world/open-ports.ts";
import { clock } from "../../../world/real-clock.ts";
import { demandNotAborted, type RenewalRun } from "./run.ts";

/** Time for a unit's pause between two starts, and for an election with kubespray's timeout. */
const patienceMs = 45_000;
/** kubelet waits so long before it starts a pod again that has kept failing its probes. */
const longestBackOffMs = 300_000;
const pauseMs = 500;

/** @throws QuorateError E_NOT_SERVING */
export async function checkRenewal(run: RenewalRun): Promise<ConnectionCheck[]> {
  const { renewals, starts } = run.decision;
  const surveys = await run.hosts.surveyAgain();
  const leaves = leavesOn(surveys, clock.now());
  const renewed = leaves.filter((one) => renewals.some(({ leaf }) => placeOf(leaf) === placeOf(one)));
  const affected = renewals.filter(({ leaf }) => leaf.uses.length > 0).map(({ leaf }) => leaf.host);
  const awaited = [...starts, ...affected.filter(isMeantToRun)];
  const isAwaited = ({ name }: HostSurvey): boolean => awaited.some((host) => host.name === name);
  // The members that run may need such a pod for their quorum.
  const hasPodDown = [...affected, ...surveys].some(({ awaitsKubelet }) => awaitsKubelet === true);
  const deadline = clock.now() + patienceMs + (hasPodDown ? longestBackOffMs : 0);
  const ofMembers = await Promise.all(
    surveys.filter(isAwaited).map((host) => awaitMember(host, leaves, run, deadline)),
  );
  const ofClients = renewed.flatMap((leaf) =>
    leaf.uses.filter(isOfClient).map((use) => checkClient(use, leaf, surveys, clock.now())),
  );
  const checks = [...ofMembers, ...ofClients];
  for (const check of checks) run.options.onEvent?.({ type: "connection-checked", ...check });
  const failed = checks.filter(({ passed }) => !passed);
  if (failed.length === 0) return checks;
  const names = namesText(failed.map(({ of }) => of));
  throw new QuorateError("E_NOT_SERVING", `the certificates are in place, but the check of ${names} has failed`, {
    found: failed[0]?.text,
    remedies: [
      onlyIf("you have replaced the CA's file", byHand`restart all members, since etcd reads it only at its start`),
      otherwise(byHand`name every member's host with --ssh, or see ${quorate("doctor")}`),
    ],
  });
}

/** A member that crash-loops has a process only now and then. */
const isMeantToRun = ({ found, awaitsKubelet }: HostSurvey): boolean =>
  awaitsKubelet === true || found?.member.process !== undefined || found?.observed.service.state === "starting";

async function awaitMember(
  host: HostSurvey,
  leaves: readonly Leaf[],
  run: RenewalRun,
  deadline: number,
): Promise<ConnectionCheck> {
  const known = { leaves, keys: run.keys, now: clock.now() };
  const probes = { client: await probeFor(host, "client", known), peer: await probeFor(host, "peer", known) };
  const urls = Object.values(listenersOn(host)).filter((url) => url !== undefined);
  const ports = openPorts(run.hosts.machine(host.name), [...new Set(urls)]);
  try {
    for (;;) {
      const check = await checkMember({ host, leaves, probes, ports }, clock.now());
      if (check.passed || clock.now() > deadline) return check;
      await clock.sleep(pauseMs);
      demandNotAborted(run);
    }
  } finally {
    ports.close();
  }
}
