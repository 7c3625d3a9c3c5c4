/**
 * Where two members that are meant to run, or quorate and a member, could open a new connection, they still can after
 * every stage. A plan that has no such order is refused.
 */
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { connectionText } from "../../observe/new-connections.ts";
import { converge } from "../converge.ts";
import type { HazardContext } from "../hazards.ts";
import { refuse, type Plan, type Problem } from "../plan.ts";
import type { PlanRequest } from "../request.ts";
import { remedyFor } from "./advice.ts";
import { brokenAtEnd, type Cut } from "./first-cut.ts";
import { bestOrder, type Order } from "./orders.ts";
import type { TlsContext } from "./simulate.ts";

export interface Ordered {
  /** The request with the order that was chosen. */
  readonly request: PlanRequest;
  readonly plan: Plan;
  /** What the rule of new connections says about that plan. */
  readonly problems: readonly Problem[];
}

/** @param found the problems of the hazards */
export function planKeepingConnections(given: HazardContext, found: readonly Problem[]): Ordered {
  const { request, facts, outlook, goal } = given;
  // The way back from a restore starts the units that the members had, and must never be refused for the file's.
  if (outlook === undefined || goal === "restore-undone" || found.some(({ severity }) => severity === "refuse"))
    return { request, plan: converge(request, facts, found), problems: [] };
  const context = { ...given, outlook };
  const order = bestOrder(context, found);
  return { request: order.request, plan: order.plan, problems: problemsOf(context, order) };
}

function problemsOf(context: TlsContext, order: Order): Problem[] {
  const { cut, lack } = order;
  if (lack !== undefined) return [lack];
  if (cut !== undefined)
    return [refuse("E_CUT_OFF", undefined, cutText(cut), adviceFor(context.spec, remedyFor(context, cut)))];
  return context.goal === "running" ? [...leftBroken(context, order), ...openedPeerPorts(context, order)] : [];
}

function cutText({ connection, kind }: Cut): string {
  if (kind === "restart")
    return `a restart would end connections that are still open, and ${connectionText(connection, "cannot")}`;
  return `${kind === "lasting" ? "after" : "during"} this change, ${connectionText(connection, "could not")}`;
}

function leftBroken(context: TlsContext, { last }: Order): Problem[] {
  const [connection] = brokenAtEnd(last);
  if (connection === undefined) return [];
  const message = connectionText(connection, "cannot");
  const advice = adviceFor(context.spec, remedyFor(context, { connection, kind: "lasting" }));
  return [{ code: "E_CUT_OFF", member: undefined, message, severity: "degraded", ...advice }];
}

/** Supplied certificates may have any common name, so the check of the name that quorate sets by default ends. */
function openedPeerPorts({ spec }: TlsContext, { first, last }: Order): Problem[] {
  const flag = "peer-cert-allowed-cn";
  const isOpened = spec.members.some(
    ({ name }) => first.state.members[name]?.next?.[flag] && !last.state.members[name]?.next?.[flag],
  );
  if (!isOpened || spec.tls?.anyPeer === true) return [];
  const message = `with supplied certificates, the members stop checking their peers' common name, so the peer ports accept every certificate of the CA`;
  return [{ code: "E_PEER_PORTS_OPEN", member: undefined, message, severity: "warn" }];
}
