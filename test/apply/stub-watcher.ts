/** A watcher with given facts, which logs its observations, and a clock that advances only when it is set or sleeps. */
import type { Emit, EventBody } from "../../src/engine/apply/events.ts";
import type { Watcher } from "../../src/engine/apply/watcher.ts";
import type { World } from "../../src/world/world.ts";
import type { Facts } from "../../src/engine/observe/facts.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

export interface Lookup {
  /** Called for each observation. */
  readonly facts: () => Facts;
  readonly hosts?: Readonly<Record<string, { readonly service?: object; readonly [key: string]: unknown }>>;
  readonly etcd?: object;
  readonly tlsError?: string | undefined;
  /** The error with which commands to a host fail. */
  readonly refusal?: Error;
}

export interface Stubs {
  readonly watcher: Watcher;
  readonly world: World;
  readonly clock: { now: number };
  readonly events: EventBody[];
  readonly emit: Emit;
  readonly keepsQuorum: true;
  /** "b host", "around", "connections", and actions on hosts. */
  readonly notes: string[];
}

export function stubs({ facts, hosts = {}, etcd = {}, tlsError, refusal }: Lookup): Stubs {
  const notes: string[] = [];
  const clock = { now: 0 };
  const note = async (line: string): Promise<void> => void notes.push(line);
  const watcher = {
    spec: sampleSpec(),
    connectTimeout: 30_000,
    ...{ facts, host: (name: string) => hosts[name], observation: () => ({ etcd, hosts }), forget: () => undefined },
    service: (name: string) => hosts[name]?.service,
    look: (name: string, source: string) => note(`${name} ${source}`),
    ...{ observeCluster: () => note("around"), observeConnections: () => note("connections") },
    expectStart: (name: string) => void note(`${name} starts`),
    readLog: async (name: string) => hosts[name],
  };
  const world = {
    clock: { elapsed: () => clock.now, now: () => clock.now, sleep: async (ms: number) => void (clock.now += ms) },
    cluster: { peerTlsError: () => tlsError },
    host: (name: string) => ({
      observe: async () => hosts[name],
      async act(actions: readonly { readonly do: string }[]) {
        if (refusal !== undefined) throw refusal;
        notes.push(`${name}: ${actions.map((one) => one.do).join(", ")}`);
      },
    }),
  };
  const events: EventBody[] = [];
  const emit: Emit = (event) => void events.push(event);
  return {
    watcher: watcher as unknown as Watcher,
    world: world as unknown as World,
    clock,
    notes,
    events,
    emit,
    keepsQuorum: true,
  };
}
