/** What to do about a connection that is broken, or would be. A way around it is advised only after it was planned. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import type { Obstacle } from "../../../base/tls/can-dial.ts";
import { factsAbout } from "../../observe/facts.ts";
import type { NewConnection } from "../../observe/new-connections.ts";
import { effectOf } from "../../steps/kinds.ts";
import { refused } from "../plan.ts";
import { brokenAtEnd, type Cut } from "./first-cut.ts";
import { bestOrder, isSafe } from "./orders.ts";
import type { TlsContext } from "./simulate.ts";

export function remedyFor(context: TlsContext, { connection, kind }: Cut): Remedy {
  const up: TlsContext = {
    ...context,
    goal: "running",
    request: { ...context.request, goal: "running", only: undefined },
  };
  const isPending = context.goal !== "running" && connection.members.every((name) => serves(context, name));
  if (isPending && !isForced(context) && works(up)) return byHand`run ${quorate("up")} first`;
  if (kind === "passing" && works(withAnyPeer(up)))
    return byHand`set \`tls.peers\` to \`any\`, and run ${quorate("up")}; then remove \`tls.peers\`, and apply the file a second time; between the two runs, the peer ports accept every certificate of the CA`;
  if (!keepsMembers(context) || !works(whenStopped(up)))
    return kind === "passing" ? inSeparateRuns(connection) : correction(context, connection);
  const together = byHand`run ${quorate("stop")}, and then ${quorate("up")}; the cluster does not serve in between`;
  if (kind !== "passing") return together;
  return { ...together, words: [...inSeparateRuns(connection).words, "; or ", ...together.words] };
}

function works(context: TlsContext): boolean {
  const order = bestOrder(context, []);
  return isSafe(order) && !refused(order.plan) && brokenAtEnd(order.last).length === 0;
}

const serves = ({ facts }: TlsContext, name: string): boolean => facts.members[name]?.serving === "yes";

/** `up` would not make a forced renewal, so its plan cannot be told from these facts. */
const isForced = ({ facts }: TlsContext): boolean =>
  Object.values(facts.members).some(({ trust }) => trust === "renewal-forced");

function withAnyPeer(context: TlsContext): TlsContext {
  const spec = { ...context.spec, tls: context.spec.tls && { ...context.spec.tls, anyPeer: true } };
  return { ...context, spec, request: { ...context.request, spec } };
}

function whenStopped(context: TlsContext): TlsContext {
  let { facts } = context;
  for (const { name, unit } of context.spec.members)
    facts = effectOf({ kind: "stop-member", member: name, unit }, facts);
  return { ...context, facts };
}

/** A stopped cluster cannot change its member list, and needs every host for its start. */
const keepsMembers = ({ spec, facts }: TlsContext): boolean =>
  Object.keys(facts.members).length === spec.members.length &&
  spec.members.every((member) => {
    const { data, listedPeerUrl } = factsAbout(facts, member);
    return data === "ours" && ["", member.peer.url].includes(listedPeerUrl);
  });

function inSeparateRuns({ obstacles: [obstacle] }: NewConnection): ReturnType<typeof byHand> {
  switch (obstacle?.kind) {
    case "version":
    case "suite":
    case "key-type":
      return byHand`remove cipher-suites, tls-min-version and tls-max-version from the cluster file, and run ${quorate("up")}; then add them with their new values, and apply the file a second time`;
    case "address":
      return byHand`change the address in a run of its own, with certificates that have both the old and the new one`;
    default:
      return byHand`change the certificates, the settings and the members in separate runs of ${quorate("up")}`;
  }
}

const renew = byHand`have that certificate issued again, or correct this machine's clock; ${quorate("certs")} shows them all`;
const correctSettings = byHand`correct that under \`etcd.settings\``;

const corrections: Readonly<Record<Obstacle["kind"], Remedy>> = {
  settings: correctSettings,
  version: correctSettings,
  suite: correctSettings,
  crl: byHand`put a CRL of version 2 in DER at that path on every host, or take the setting out`,
  "key-type": byHand`add a suite for such keys to cipher-suites, or allow TLS 1.3`,
  expired: renew,
  "not-yet-valid": renew,
  usage: byHand`supply a certificate with that usage`,
  address: byHand`supply a certificate with that address`,
  issuer: byHand`use a certificate of a CA that all members trust; ${quorate("certs")} shows the issuers`,
  "allowed-name": byHand`give every member's certificate that name, or take the setting out`,
  revoked: byHand`replace that certificate before the members read that CRL`,
};

function correction({ spec }: TlsContext, { port, listener, obstacles: [obstacle] }: NewConnection): Remedy {
  if (obstacle?.kind === "settings" && listener.allowed.length > 1)
    return byHand`set \`tls.peers\` to \`any\`, so that quorate leaves out peer-cert-allowed-cn, or take the setting out`;
  if (obstacle?.kind !== "allowed-name") return corrections[obstacle?.kind ?? "settings"];
  if (port === "client") return byHand`supply a certificate with that name as \`tls.client\`, or take the setting out`;
  return spec.etcd.settings["peer-cert-allowed-hostname"] === undefined
    ? byHand`supply certificates with one common name, and write that as \`tls.peer-name\`; or set \`tls.peers\` to \`any\`, which opens the peer ports to every certificate of the CA`
    : corrections["allowed-name"];
}
