/** Services of Swarm: their lasting names, and when a stop is safe. Several nodes exist only here. */
import { expect, test } from "vitest";
import type { Inspected } from "../../src/adapters/host/places/container/engine/inspected.ts";
import { hasComeToRest, movedTo, stopRefusal } from "../../src/adapters/host/places/container/engine/swarm-objects.ts";
import type { ServiceObject, SwarmNode } from "../../src/adapters/host/places/container/engine/swarm-objects.ts";
import { containersOf, failuresIn } from "../../src/adapters/host/places/container/engine/tasks.ts";
import { lastingNameOf, stoppingConstraint } from "../../src/cluster-file/swarm-task.ts";

const id = (letter: string): string => letter.repeat(25);

test.each([
  [`kv_a.1.${id("x")}`, "kv_a"],
  [`kv.2.${id("x")}`, "kv.2"],
  [`kv.${id("n")}.${id("x")}`, "kv"],
  ["kv.1.backup", "kv.1.backup"],
])("the container %s is known as %s", (container, name) => {
  expect(lastingNameOf(container)).toBe(name);
});

const at = (seconds: number): string => new Date(1e12 + seconds * 1_000).toISOString();
const task = (letter: string, State: Inspected["State"]): Inspected => ({
  Name: `/kv.1.${id(letter)}`,
  State,
  Config: { Image: "etcd", Labels: { "com.docker.swarm.task.id": id(letter) } },
});
const ended = (letter: string, from: number, to: number, ExitCode = 1): Inspected =>
  task(letter, { Status: "exited", StartedAt: at(from), FinishedAt: at(to), ExitCode });

test("in a crash loop, the last container that has run counts, and so do the failures since a long run", () => {
  const next = task("d", { Status: "created", StartedAt: "0001-01-01T00:00:00Z" });
  const containers = containersOf("kv", [next, ended("a", 0, 600), ended("c", 612, 613), ended("b", 605, 606)]);
  expect(containers.map(({ Name }) => Name.at(-1))).toEqual(["c", "b", "a", "d"]);
  expect(failuresIn(containers)).toBe(2);
});

const held = { Placement: { Constraints: [stoppingConstraint] } };

test.each([
  ["running", false],
  ["ready", false],
  ["starting", false],
  ["shutdown", true],
  ["failed", true],
])("a stopped service with an earlier task that is %s is at rest: %s", (State, expected) => {
  const tasks = [
    { Spec: held, Status: { State: "pending" } },
    { Spec: {}, Status: { State } },
  ];
  expect(hasComeToRest(tasks)).toBe(expected);
});

test("a container that is left on this node does not stand for a task on another", () => {
  const on = (NodeID: string | undefined, DesiredState: string, Slot = 1) => ({
    Spec: {},
    Status: { State: "running" },
    Slot,
    DesiredState,
    ...(NodeID && { NodeID }),
  });
  expect(movedTo([on("here", "shutdown"), on("there", "running")], 1, "here")).toBe("there");
  expect(movedTo([on("here", "shutdown"), on(undefined, "running")], 1, "here")).toBeUndefined();
  expect(movedTo([on("here", "ready"), on("there", "running", 2)], 1, "here")).toBeUndefined();
});

const node = (ID: string, Spec: SwarmNode["Spec"] = {}): SwarmNode => ({
  ID,
  Spec: { Role: "manager", Availability: "active", ...Spec },
  Description: { Hostname: `host-${ID}` },
});
const two = [node("a", { Labels: { etcd: "one" } }), node("b")];

interface Case {
  readonly constraints?: readonly string[];
  readonly nodes?: readonly SwarmNode[];
  readonly spec?: Partial<ServiceObject["Spec"]>;
  readonly history?: number;
}

test.each<[string, Case, string | undefined]>([
  ["the only node", { nodes: [node("a")] }, undefined],
  ["two nodes", {}, "--constraint-add node.id==a kv"],
  ["a role that both have", { constraints: ["node.role == manager"] }, "--constraint-add node.id==a kv"],
  ["a constraint that is not understood", { constraints: ["node.ip==10.0.0.1"] }, "--constraint-add node.id==a kv"],
  ["its node's name", { constraints: ["node.hostname == HOST-a"] }, undefined],
  ["its node's label", { constraints: ["node.labels.etcd==one"] }, undefined],
  ["the other node excluded", { constraints: ["node.id!=b"] }, undefined],
  ["an earlier run's stop", { constraints: ["node.id==a", stoppingConstraint] }, undefined],
  ["the other node's name", { constraints: ["node.hostname==host-b"] }, "so that this node meets them"],
  ["a drained node", { nodes: [node("a", { Availability: "drain" })] }, "--availability active a"],
  ["start-first", { spec: { UpdateConfig: { Order: "start-first" } } }, "--update-order stop-first kv"],
  ["no replica", { spec: { Mode: { Replicated: { Replicas: 0 } } } }, "--replicas 1 kv"],
  ["a short history", { history: 1 }, "--task-history-limit 5"],
  ["a history without a limit", { nodes: [node("a")], history: -1 }, undefined],
])("the stop of a service with %s", (_, { constraints = [], nodes = two, spec, history = 5 }, advice) => {
  const TaskTemplate = { Placement: { Constraints: constraints } };
  const service = { Spec: { Name: "kv", Mode: { Replicated: { Replicas: 1 } }, TaskTemplate, ...spec } };
  const Cluster = { Spec: { Orchestration: { TaskHistoryRetentionLimit: history } } };
  const refusal = stopRefusal(service, { NodeID: "a", ControlAvailable: true, Cluster }, nodes);
  expect(refusal?.next).toEqual(advice && expect.stringContaining(advice));
});
