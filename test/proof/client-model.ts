/** Follows the listed clients through a plan, beside the model of etcd. It shares no code with their rules and effects. */
import type { Facts } from "../../src/engine/observe/facts.ts";
import type { PlanRequest } from "../../src/engine/plan/request.ts";
import type { Step } from "../../src/engine/steps/kinds.ts";
import type { Members } from "./etcd-model.ts";

interface ModelClient {
  /** The endpoints of its process. */
  dials: readonly string[];
  /** Those of its next start. */
  readonly follows: boolean;
  written: readonly string[];
  isReady: boolean;
  /** The member on its host. */
  readonly neighbour: string | undefined;
  readonly requires: NonNullable<Facts["clients"]>[string]["requires"];
}

const hostOf = (url: string): string => (URL.canParse(url) ? new URL(url).hostname : "");

export class ClientModel {
  readonly #clients: Map<string, ModelClient>;
  private readonly request: PlanRequest;

  constructor(request: PlanRequest, { clients = {} }: Facts) {
    this.request = request;
    const entries = Object.entries(clients).map(([name, { uses, source, isReady, requires }]) => {
      const common = { dials: uses.endpoints, written: uses.endpoints, follows: source === "delivered" };
      return [name, { ...common, isReady, requires, neighbour: uses.aliases?.[0]?.member }] as const;
    });
    this.#clients = new Map(entries);
  }

  #isServed({ dials, neighbour }: ModelClient, members: Members): boolean {
    const hosts = dials.map(hostOf);
    return [...members].some(
      ([name, { role, up, listensAt }]) =>
        role === "voter" &&
        up &&
        (hosts.includes(hostOf(listensAt)) || (name === neighbour && hosts.includes("127.0.0.1"))),
    );
  }

  /** The clients that have a running voter at an endpoint. */
  served(members: Members): string[] {
    return [...this.#clients].filter(([, client]) => this.#isServed(client, members)).map(([name]) => name);
  }

  /** Performs a step of a client, or sees one of a member. @returns what is wrong with it */
  follow(step: Step, members: Members): string[] {
    return [...this.#ofUnits(step, members), ...this.#perform(step, members)];
  }

  #ofUnits(step: Step, members: Members): string[] {
    const needs = [...this.#clients.values()]
      .flatMap(({ requires }) => requires)
      .filter(({ member }) => member === step.member);
    if (step.kind === "retire-member" && step.keepsUnit === undefined && needs.length > 0)
      return ["a unit is deleted that a client requires"];
    const stops = step.kind === "restart-member" && members.get(step.member)?.copy === "full" && !this.request.downtime;
    return stops && needs.some(({ isBound }) => isBound) ? ["systemd stops a client with a member"] : [];
  }

  #perform(step: Step, members: Members): string[] {
    const client = this.#clients.get(step.member);
    if (client === undefined || (step.kind !== "update-client" && step.kind !== "restart-client")) return [];
    if (client.follows) client.written = step.settings?.endpoints ?? client.written;
    if (step.kind === "update-client") return [];
    const others = [...this.#clients.values()].filter((other) => other !== client);
    const isLast = client.isReady && others.length > 0 && !others.some(({ isReady }) => isReady);
    const found = [
      ...(isLast && this.#isServed(client, members) && !this.request.downtime
        ? ["the last ready API server restarts"]
        : []),
      ...(client.written.join() === client.dials.join() ? ["a client restarts in vain"] : []),
    ];
    Object.assign(client, { dials: client.written, isReady: true });
    return found;
  }
}
