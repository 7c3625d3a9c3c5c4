/**
 * The requests that quorate sends to hosts, members and records between two events of a run, with their number and
 * time. Each run has a page in __golden__, which also shows changes in timing.
 * @module-tag slow
 */
import { expect, it } from "vitest";
import type { RunEvent } from "../../src/engine/apply/events.ts";
import type { MemberSpec } from "../../src/cluster-file/spec.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { attempt, type AttemptOptions } from "../fake/attempt.ts";
import { FakeWorld, type FakeSession } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const spec = sampleSpec({ version: undefined });
const changed = sampleSpec({ version: undefined, settings: { "snapshot-count": "5000" } });
const nameAt = (url: string): string =>
  spec.members.find(({ client, peer }) => [client.url, peer.url].includes(url))?.name ?? url;

/** The same session, which logs each call to a host, to a member or to the operator's records. */
function withCallLog(session: FakeSession, log: (line: string) => void): FakeSession {
  const logged = <T extends object>(target: T, name: string): T =>
    new Proxy(target, {
      get(object, key) {
        const value: unknown = Reflect.get(object, key, object);
        if (typeof value !== "function") return value;
        return (...given: unknown[]): unknown => {
          const [first] = given;
          const about = Array.isArray(first)
            ? (first as (HostAction | MemberSpec)[]).map((one) => ("do" in one ? one.do : one.name)).join(", ")
            : "";
          const at = typeof first === "string" && /^https?:/.test(first) ? `${nameAt(first)} ` : "";
          if (key !== "member") log(`${name}${at}${String(key)}${about === "" ? "" : ` (${about})`}`);
          const answer = Reflect.apply(value, object, given) as object;
          return key === "member" ? logged(answer, at) : answer;
        };
      },
    });
  return {
    ...session,
    host: (name) => logged(session.host(name), `${name} `),
    cluster: logged(session.cluster, ""),
    ledger: logged(session.ledger, "records "),
  };
}

/** Without the time and the name of the run, which differ each time. */
const lineOf = ({ at: _at, run: _run, ...event }: RunEvent): string => {
  if (event.type === "run-started")
    return `run-started: ${event.command}${event.file === undefined ? "" : " with its file"}`;
  const { type, ...more } = event;
  return `${type}: ${JSON.stringify(more, (_, value: unknown) => (typeof value === "number" ? Math.round(value) : value))}`;
};

async function page(world: FakeWorld, title: string, options: AttemptOptions = {}): Promise<string> {
  const lines: string[] = [];
  let requests = new Map<string, number>();
  const startedAt = world.clock.elapsed();
  const report = (line: string): void => {
    const calls = [...requests].map(([call, times]) => (times === 1 ? call : `${call} ×${times}`));
    if (calls.length > 0) lines.push(`           ${calls.join("; ")}`);
    requests = new Map();
    lines.push(`${String(Math.round(world.clock.elapsed() - startedAt)).padStart(7)} ms ${line}`);
  };
  const open = world.session.bind(world);
  world.session = (...given) =>
    withCallLog(open(...given), (call) => requests.set(call, (requests.get(call) ?? 0) + 1));
  const { report: result, error } = await attempt(world, {
    ...options,
    onEvent(event, session) {
      report(lineOf(event));
      options.onEvent?.(event, session);
    },
  });
  world.session = open;
  report(result === undefined ? (error?.code ?? "nothing to do") : `${result.outcome}, ${result.stagesDone} stages`);
  return [`== ${title}`, ...lines, ""].join("\n");
}

const isRestart = ({ type, ...event }: RunEvent): boolean =>
  type === "step-started" && "title" in event && event.title.startsWith("restart it");

const powerOff = (world: FakeWorld, ...names: string[]): void => {
  for (const name of names) world.machine(name).powerOff();
};

/** By name of the golden file. The cluster exists already, except in "formed" and "never-formed". */
const runs: Readonly<Record<string, (world: FakeWorld) => Promise<string[]>>> = {
  formed: async () => [await page(new FakeWorld(spec), "a cluster is created")],
  "never-formed": async () => {
    const world = new FakeWorld(spec);
    world.machine("b").supervisor.sabotage = ["bind: address already in use"];
    return [await page(world, "a member does not start")];
  },
  changed: async (world) => [
    await page(world, "there is nothing to do"),
    await page(world, "a setting is changed", { spec: changed }),
  ],
  interrupted: async (world) => {
    const aborted = new AbortController();
    const interrupt = (event: RunEvent): void => (isRestart(event) ? aborted.abort() : undefined);
    return [
      await page(world, "the operator interrupts a run", { spec: changed, signal: aborted.signal, onEvent: interrupt }),
    ];
  },
  restored: async (world) => {
    world.etcd.blocked = (from) => from === "b";
    return [await page(world, "a member cannot connect to the others after its restart", { spec: changed })];
  },
  "quorum-lost": async (world) => {
    const others = (event: RunEvent): void => (isRestart(event) ? powerOff(world, "a", "c") : undefined);
    return [await page(world, "the other hosts lose power during a restart", { spec: changed, onEvent: others })];
  },
  "host-unreachable": async (world) => {
    world.machine("b").supervisor.stop();
    powerOff(world, "c");
    return [await page(world, "a member is stopped, and another host is unreachable")];
  },
  removed: async (world) => [
    await page(world, "the cluster is stopped", { goal: "stopped" }),
    await page(world, "the cluster is destroyed", { goal: "absent" }),
  ],
};

it.each(Object.entries(runs))("quorate sends the expected requests: %s", async (name, run) => {
  const world = new FakeWorld(spec);
  if (!name.endsWith("formed")) await attempt(world);
  await expect((await run(world)).join("\n")).toMatchFileSnapshot(`__golden__/${name}.txt`);
});
