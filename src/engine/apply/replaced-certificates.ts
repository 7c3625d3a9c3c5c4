/** Tries the new certificates of a member that serves, and puts the earlier ones back where that helps. */
import { join } from "node:path";
import type { HostAction } from "../../adapters/host/host.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { isListed } from "../../base/tls/can-dial.ts";
import type { Port } from "../../base/tls/side.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import { installedSets, tlsStateOf, withMemberTls, type MemberTlsState } from "../observe/member-tls.ts";
import { connectionText, lostConnections, newConnections, type NewConnection } from "../observe/new-connections.ts";
import { reachableHost, servingUrl, type Observation } from "../observe/observation.ts";
import { observeEndpoint } from "../observe/observe.ts";
import { liveSet } from "../observe/question.ts";
import type { CertificateStep } from "../steps/kinds.ts";
import { putText } from "../steps/put-text.ts";
import type { HostStageContext } from "./stage-context.ts";

/** A member right before its certificates were replaced. */
export interface Replaced {
  readonly step: CertificateStep;
  readonly observation: Observation;
  readonly connections: readonly NewConnection[];
  /** The ports at which quorate's handshake did not fail. */
  readonly openPorts: readonly Port[];
}

const peerDeadlineMs = 1_000;
/** One handshake may fail between the change of a key and that of its certificate, or on a busy host. */
const attempts = 5;
const pauseMs = 300;

export async function beforeReplacing(step: CertificateStep, context: HostStageContext): Promise<Replaced> {
  const ports: readonly Port[] = ["client", "peer"];
  const failures = await Promise.all(ports.map((port) => handshake(step.member, port, context)));
  return {
    step,
    observation: context.watcher.observation(),
    connections: connectionsNow(context),
    openPorts: ports.filter((_port, index) => failures[index] === undefined),
  };
}

/** @throws QuorateError E_TRUST_UNPROVEN, after the earlier certificates were put back */
export async function tryCertificates(replaced: Replaced, context: HostStageContext): Promise<void> {
  const { member } = replaced.step;
  // quorate may trust more CAs than the member's peers do, so the rule is asked about what was really installed.
  const { members } = context.watcher.facts();
  const lost = lostConnections(replaced.connections, connectionsNow(context)).find((connection) =>
    connection.members.every((name) => members[name]?.caughtUp === "yes"),
  );
  const found = lost === undefined ? await failedHandshake(replaced, context) : connectionText(lost, "cannot");
  if (found === undefined) return;
  const message = `the new certificates of ${member} do not work: ${found}. ${await putCertificatesBack(replaced, context)}`;
  const remedies = [byHand`correct the certificates, and see ${quorate("plan")}`];
  throw new QuorateError("E_TRUST_UNPROVEN", message, { where: member, remedies });
}

async function failedHandshake({ step, openPorts }: Replaced, context: HostStageContext): Promise<string | undefined> {
  for (let attempt = 1; ; attempt += 1) {
    const failures = await Promise.all(openPorts.map((port) => handshake(step.member, port, context)));
    const failure = failures.find((one) => one !== undefined);
    if (failure === undefined || attempt === attempts) return failure;
    await context.world.clock.sleep(pauseMs);
  }
}

/** @returns why a new connection to the port fails */
async function handshake(name: string, port: Port, context: HostStageContext): Promise<string | undefined> {
  const { spec, watcher } = context;
  const { cluster } = context.world;
  const member = memberNamed(spec, name);
  if (port === "peer") {
    const url = watcher.facts().members[name]?.listedPeerUrl || member.peer.url;
    // Silence says nothing against a certificate: no host may be able to dial, or this one may be busy.
    return (await cluster.peerServes(url, peerDeadlineMs)) ? undefined : cluster.peerTlsError(url);
  }
  const url = servingUrl(watcher.observation(), member);
  cluster.dialAnew?.(url);
  const endpoint = await observeEndpoint(cluster.member(url));
  return endpoint.state === "silent" ? endpoint.why : undefined;
}

/** @param supposed what one member would have instead */
function connectionsNow(
  { spec, watcher, world }: HostStageContext,
  supposed?: { readonly member: string; readonly tls: MemberTlsState },
): NewConnection[] {
  const observed = tlsStateOf(spec, watcher.observation());
  const state = supposed === undefined ? observed : withMemberTls(observed, supposed.member, supposed.tls);
  return newConnections({ spec, facts: watcher.facts(), state, at: world.clock.now() });
}

/**
 * Never throws errors of the host.
 * @param settings those with which the member is about to be started again
 * @returns a sentence on what was done
 */
export async function putCertificatesBack(
  replaced: Replaced,
  context: HostStageContext,
  settings?: MemberTlsState["next"],
): Promise<string> {
  const actions = actionsBack(replaced, context);
  const reason = actions === undefined ? "they were not complete" : reasonAgainst(replaced, context, settings);
  if (actions === undefined || reason !== undefined) return `Its earlier certificates were not put back: ${reason}`;
  try {
    await context.world.host(replaced.step.member).act(actions);
    return "Its earlier certificates were put back";
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    return `Its earlier certificates could not be put back: ${error.message}`;
  }
}

function reasonAgainst(
  { step: { member }, observation }: Replaced,
  context: HostStageContext,
  settings: MemberTlsState["next"],
): string | undefined {
  const { members = {}, revoked = [] } = observation.certificates ?? {};
  const { server, peer } = members[member] ?? {};
  if (server === undefined || peer === undefined) return "they cannot be read";
  if ([server, peer].some((leaf) => isListed(leaf, revoked))) return "they are revoked";
  const now = context.world.clock.now();
  if ([server, peer].some(({ notAfter = Infinity }) => notAfter < now)) return "they have expired";
  const started = settings === undefined ? {} : { running: settings, next: settings };
  const [lost] = lostConnections(
    connectionsNow(context, { member, tls: started }),
    connectionsNow(context, { member, tls: { ...started, server, peer } }),
  );
  return lost && `with them, ${connectionText(lost, "could not")}`;
}

/** The earlier keys are still in their directory, since a set with other keys gets another one. */
function actionsBack({ step, observation }: Replaced, { spec, watcher }: HostStageContext): HostAction[] | undefined {
  const live = liveSet(step.path);
  const target = reachableHost(observation, step.member)?.stats[live]?.target;
  const earlier = installedSets(spec, observation.hosts)[step.member];
  if (target === undefined || earlier === undefined) return undefined;
  // The trusted CAs stay, since other members may have certificates of a new one by now.
  const { ca } = installedSets(spec, watcher.observation().hosts)[step.member] ?? earlier;
  const put = (name: string, text: string): HostAction =>
    putText({ path: join(target, name), mode: "0644", owner: step.owner, group: step.group, text });
  return [
    put("ca.pem", ca),
    put("server.pem", earlier.server),
    put("peer.pem", earlier.peer),
    { do: "link", path: live, target },
  ];
}
