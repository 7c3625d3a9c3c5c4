import { memberNamed, type MemberSpec } from "../../cluster-file/spec.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand, joined } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import type { HostAction, OwnedPath, Owner, Reachable } from "../../adapters/host/host.ts";
import { failureIn } from "../diagnosis/etcd-failure.ts";
import { withFindings } from "../observe/facts.ts";
import { howToName, namesIn, observePeerRoutes, type Peer, type PeerRoute } from "../observe/peer-routes.ts";
import { installTrust, type InstallTrust } from "./install-trust.ts";
import { putText, type TextFile } from "./put-text.ts";
import { renewTrust, type RenewTrust } from "./renew-trust.ts";
import type { StepBase, StepContext, StepKind } from "./step.ts";
import { trustCas, type TrustCas } from "./trust-cas.ts";
import { settingOf } from "../observe/member-start.ts";
import { putVariables, type WithVariables } from "./put-variables.ts";

export type TrustStep = InstallTrust | RenewTrust | TrustCas;

/**
 * Start an empty throw-away etcd with the unit, user, settings and certificates that the member will have, and check
 * that its peers can be reached and will accept it. The member itself is not touched.
 */
export interface TryHost extends StepBase<"try-host"> {
  readonly unit: Omit<Extract<HostAction, { do: "try-unit" }>, "do" | "answer">;
  readonly folders: readonly OwnedPath[];
  readonly bootstrap?: TextFile;
  readonly variables?: (WithVariables & Owner) | undefined;
  /** Removed before and after the trial. */
  readonly temporary: readonly string[];
  /** The certificates in use, when `trust` changes a copy of them. */
  readonly copy?: { readonly path: string; readonly to: string } | undefined;
  /** What the restore will do to the certificates, for the trial's folder. */
  readonly trust: readonly TrustStep[];
  /** Path of the peer certificate; undefined without TLS. */
  readonly certificate?: string | undefined;
  readonly peers: readonly Peer[];
}

export const tryHost: StepKind<TryHost> = {
  kind: "try-host",
  risk: "none",
  actsOn: "host",
  timeoutMs: 30_000,
  title: ({ peers }) => `try the new unit in a throw-away etcd${peers.length > 0 ? ", and connect to its peers" : ""}`,
  effect: ({ member }, now) => withFindings(now, { tried: [...new Set([...(now.found?.tried ?? []), member])].sort() }),
  async run(step, context) {
    const host = context.world.host(step.member);
    const cleanUp = step.temporary.map((path): HostAction => ({ do: "remove", path }));
    try {
      await host.act([
        ...cleanUp,
        ...step.folders.map((folder): HostAction => ({ do: "make-directory", ...folder })),
        ...(step.bootstrap === undefined ? [] : [putText(step.bootstrap)]),
        ...(step.variables === undefined ? [] : putVariables(step.variables, context.spec)),
        ...(step.copy === undefined ? [] : [{ do: "copy-folder" as const, ...step.copy }]),
      ]);
      for (const change of step.trust) await changeTrust(change, context);
      await demandReady(step, context);
      await demandAccepted(step, context);
    } catch (error) {
      await host.act(cleanUp).catch(() => undefined);
      throw error;
    }
    await host.act(cleanUp);
  },
};

async function changeTrust(step: TrustStep, context: StepContext): Promise<void> {
  if (step.kind === "install-trust")
    return installTrust.run(step, context, await installTrust.prefetch?.(step, context));
  return step.kind === "renew-trust"
    ? renewTrust.run(step, context, undefined)
    : trustCas.run(step, context, undefined);
}

const againOrSkip: readonly Remedy[] = [again, joined("; ", byHand`if this check is wrong, add --skip-host-checks`)];

async function demandReady({ member, unit }: TryHost, { spec, world }: StepContext): Promise<void> {
  let log: string | undefined;
  await world.host(member).act([{ do: "try-unit", ...unit, answer: (text) => (log = text) }]);
  if (log === undefined) return;
  const { cause = "see its log" } = failureIn(log.split("\n"), spec, member) ?? {};
  throw new QuorateError("E_RESTORE_TRIAL", `etcd does not start on ${member} with its new unit: ${cause}`, {
    where: member,
    found: log,
    remedies: [byHand`correct the cause`, ...againOrSkip],
  });
}

async function demandAccepted(step: TryHost, context: StepContext): Promise<void> {
  const { member, peers } = step;
  if (peers.length === 0) return;
  const names = await certificateNames(step, context);
  for (const route of await observePeerRoutes(context, member, peers, { names, connects: true })) {
    const obstacle = obstacleOn(route, member, names, context);
    if (obstacle !== undefined)
      throw new QuorateError("E_RESTORE_TRIAL", obstacle.message, {
        where: member,
        remedies: [obstacle.remedy, ...againOrSkip],
      });
    if (route.isNamed === undefined || route.connection === undefined)
      context.warn(`the way to ${route.peer.name} could not be checked in full; that needs ip, getent and bash`);
  }
}

function obstacleOn(
  { peer, source = "", connection, isNamed }: PeerRoute,
  member: string,
  names: readonly string[],
  { spec, hostOf }: StepContext,
): { readonly message: string; readonly remedy: Remedy } | undefined {
  const other = hostOf(peer.name);
  // Where no old member listens yet, a refusal shows that the packets arrive.
  const listens = other?.reach === "reachable" && listensAsBefore(other, memberNamed(spec, peer.name));
  const passes = connection === "open" || (connection === "refused" && !listens);
  if (connection !== undefined && !passes)
    return {
      message: `${member} cannot connect to port ${peer.port} of ${peer.name} at ${peer.address}: ${connection}`,
      remedy: byHand`check the firewalls and routes of both hosts`,
    };
  if (isNamed !== false) return undefined;
  return {
    message: `${peer.name} would refuse ${member}, which dials from ${source}: its peer certificate will name only ${names.join(", ")}`,
    remedy: byHand`${howToName(spec, member, source)}`,
  };
}

const listensAsBefore = (host: Reachable, member: MemberSpec): boolean =>
  host.listeners.some(({ port }) => port === member.peer.port) &&
  settingOf(member, host, "listen-peer-urls") === member.peer.listen.join(",");

async function certificateNames({ member, certificate }: TryHost, { world }: StepContext): Promise<string[]> {
  if (certificate === undefined) return [];
  let pem = "";
  await world.host(member).act([{ do: "read-file", path: certificate, answer: (text) => (pem = text) }]);
  return namesIn(pem);
}
