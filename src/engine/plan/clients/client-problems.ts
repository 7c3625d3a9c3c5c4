/** Warnings that name clients which are cut off or out of date, with the commands that mend them. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { missingLines } from "../../../cluster-file/needed-user.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { factsOf } from "../../observe/facts-of.ts";
import { equal } from "../../observe/facts.ts";
import type { Observation } from "../../observe/observation.ts";
import { goals } from "../goals/goals.ts";
import { refused, type Plan, type Problem } from "../plan.ts";
import { accessOf } from "./access.ts";
import { judgeClient, type Client, type ClientFault } from "./judge-client.ts";
import { listedProblems } from "./listed-problems.ts";
import { clientSceneOf } from "./scene.ts";
import type { ClientHost } from "./client-host.ts";

export interface KnownClient extends Client {
  /** This remedy gives the client the present settings. */
  readonly update: Remedy;
}

export type ClientProblem = Problem & { readonly client: string };

export const isOfClient = (problem: Problem): problem is ClientProblem => problem.client !== undefined;

export interface ClientsStatus {
  readonly problems: readonly ClientProblem[];
  /** These are the names of the clients whose endpoints are unknown. */
  readonly unknown: readonly string[];
  /** These are the clients that the cluster file lists. */
  readonly hosts?: readonly ClientHost[] | undefined;
}

interface Observed {
  readonly spec: Spec;
  readonly observation: Observation;
  readonly clients?: readonly KnownClient[] | undefined;
}

/** The clients that do not fit the cluster as it is. */
export function clientProblemsNow({ spec, observation, clients = [] }: Observed): ClientProblem[] {
  if (clients.length === 0 && observation.clients === undefined) return [];
  const facts = factsOf(spec, observation, [], undefined);
  const now = accessOf(spec, observation, facts);
  const scene = clientSceneOf({ spec, observation, facts }, {});
  const exported = clients.flatMap((client) => problemOf(spec, client, judgeClient(client, now, now), "") ?? []);
  return scene === undefined ? exported : [...listedProblems(scene, facts), ...exported];
}

/** The clients that do not fit after a plan. Only `up` also repeats what is wrong already. */
export function clientProblemsAfter({ spec, observation, clients = [] }: Observed, plan: Plan): ClientProblem[] {
  const { stopsMembers, fulfilsFile } = goals[plan.goal];
  if (clients.length === 0 || refused(plan) || stopsMembers === true) return [];
  const before = accessOf(spec, observation, plan.before);
  const after = accessOf(spec, observation, plan.before, plan.after);
  return clients.flatMap((client) => {
    const faults = judgeClient(client, before, after);
    const isNew = !equal(faults, judgeClient(client, before, before));
    if (!isNew && fulfilsFile !== true) return [];
    return problemOf(spec, client, faults, isNew ? "after this change, " : "") ?? [];
  });
}

function problemOf(
  spec: Spec,
  client: KnownClient,
  faults: readonly ClientFault[],
  when: string,
): ClientProblem | undefined {
  if (faults.length === 0) return undefined;
  const needs = (part: ClientFault["mendedIn"]): boolean => faults.some(({ mendedIn }) => mendedIn === part);
  // An export is refused while the file lacks its user.
  const lines = spec.auth?.enabled === true && client.user !== undefined ? missingLines(spec.auth, client.user) : [];
  const remedies: Remedy[] = [];
  if (lines.length > 0) remedies.push(byHand`write these lines into the cluster file, and run ${quorate("up")}`);
  else if (needs("users")) remedies.push(byHand`run ${quorate("up")}`);
  if (needs("allowed-names"))
    remedies.push(
      byHand`take that setting out, since exported certificates have no host names, and run ${quorate("up")}`,
    );
  if (needs("client") || (client.user?.needsPassword === true && client.password !== "same"))
    remedies.push(client.update);
  return {
    code: faults.some(({ state }) => state === "cut-off") ? "E_CLIENT_CUT_OFF" : "E_CLIENT_OUTDATED",
    member: undefined,
    client: client.name,
    message: `${when}${client.name} ${faults.map(({ text }) => text).join("; it ")}`,
    severity: "warn",
    ...(lines.length > 0 && { expected: lines.join("\n") }),
    ...adviceFor(spec, ...remedies),
  };
}
