/**
 * The ways to a container's ports and files, with a script for the engine. Nothing is dialled.
 * @module-tag slow
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { create } from "tar";
import { expect, onTestFinished, test } from "vitest";
import { searchEngines } from "../../src/adapters/host/places/container/engine/find.ts";
import { machineAt } from "../../src/adapters/host/places/container/engine/machine.ts";
import type { Inspected } from "../../src/adapters/host/places/container/engine/inspected.ts";
import { wayTo } from "../../src/adapters/host/places/container/engine/way.ts";
import { openContainers } from "../../src/adapters/host/places/container/open-containers.ts";
import { findWorkload } from "../../src/jobs/connect/workload/find-workload.ts";
import { isOther } from "../../src/world/strangers.ts";
import { mockEngine, type MockContainer } from "./mock-engine.ts";
import { dialTarget } from "../../src/cluster-file/route.ts";

const listening = (host: string): string[] => ["--name=a", `--listen-client-urls=http://${host}:2379`];
const publishedAt = (HostIp: string): MockContainer => ({
  flags: listening("0.0.0.0"),
  published: { 2379: { HostIp, HostPort: "12379" } },
});

async function routeTo(container: MockContainer, variables: Record<string, string> = {}): Promise<string> {
  const env = { ...mockEngine(container), ...variables };
  const { workload } = await findWorkload({ container: ["kv"] }, { env });
  const route = await openContainers(workload!, env).get("a")!.routeTo(2379);
  return Object.values(dialTarget({ host: "a", port: 1 }, route)).join(" ");
}

const remote = { DOCKER_HOST: "tcp://engine.invalid:2376" };
const context = '"context inspect") echo tcp://engine.invalid:2376 ;;';

test.each([
  ["a published port", publishedAt("0.0.0.0"), {}, "127.0.0.1 12379"],
  ["every address of the host", { flags: listening("0.0.0.0") }, {}, "127.0.0.1 2379"],
  ["one address of the host", { flags: listening("127.0.0.7") }, {}, "127.0.0.7 2379"],
  ["an IPv6 address of the host", { flags: listening("[::1]") }, {}, "::1 2379"],
  ["a published port of another machine", publishedAt("0.0.0.0"), remote, "engine.invalid 12379"],
  ["every address of another machine", { flags: listening("0.0.0.0") }, remote, "engine.invalid 2379"],
  ["the machine of a context", { ...publishedAt(""), branches: context }, {}, "engine.invalid 12379"],
])("a container is reached at %s", async (_, container, variables, route) => {
  expect(await routeTo(container, variables)).toBe(route);
});

test.each([
  publishedAt("127.0.0.1"),
  { flags: listening("127.0.0.1") },
  { flags: listening("0.0.0.0"), published: {} },
])("this machine's loopback does not stand in for that of the engine's: %j", async (container) => {
  // The script starts no relay.
  await expect(routeTo(container, remote)).rejects.toThrow("there is no route to the container kv");
});

const inNetworks = (SandboxKey: string, ...networks: [IPAddress: string, Gateway: string][]): Inspected => ({
  Name: "/kv",
  State: { Status: "running" },
  Config: { Image: "etcd" },
  NetworkSettings: {
    SandboxKey,
    Networks: Object.fromEntries(networks.map(([IPAddress, Gateway]) => [IPAddress, { IPAddress, Gateway }])),
  },
});
const ofRoot = "/var/run/docker/netns/1";
const bridge: [string, string] = ["172.17.0.2", "172.17.0.1"];
const overlay: [string, string] = ["10.0.1.4", ""];

test.each<[string, Inspected, string | undefined, string]>([
  ["a bridge", inNetworks(ofRoot, bridge), undefined, "machine 172.17.0.2"],
  ["an overlay", inNetworks(ofRoot, overlay), undefined, "relay 127.0.0.1"],
  ["an overlay, on its own address", inNetworks(ofRoot, overlay), "10.0.1.4", "relay 10.0.1.4"],
  ["an overlay and a bridge", inNetworks(ofRoot, overlay, bridge), undefined, "machine 172.17.0.2"],
  ["both, on the overlay's address", inNetworks(ofRoot, overlay, bridge), "10.0.1.4", "relay 10.0.1.4"],
  ["a bridge of a virtual machine", inNetworks(ofRoot, ["172.18.0.2", "172.18.0.1"]), undefined, "relay 127.0.0.1"],
  ["a rootless engine's bridge", inNetworks("/run/user/1000/docker/netns/1", bridge), undefined, "relay 127.0.0.1"],
  ["no network", inNetworks(ofRoot), undefined, "relay 127.0.0.1"],
])("a container in %s is dialled by whoever has a route", (_, inspected, host, expected) => {
  const way = wayTo(inspected, { port: 2379, host }, { reach: "here", addresses: ["192.0.2.7", "172.17.0.1"] });
  expect(`${way.from} ${way.host}`).toBe(expected);
});

test.each([
  ["", { reach: "here" }],
  ["unix:///run/docker.sock", { reach: "here" }],
  ["tcp://127.0.0.1:2375", { reach: "here" }],
  ["engine.invalid:2375", { reach: "tcp", host: "engine.invalid" }],
  ["ssh://me@engine.invalid:22", { reach: "ssh", target: { host: "engine.invalid", user: "me", port: 22 } }],
])("the engine at %j is reached by %j", (url, machine) => {
  expect(machineAt(url)).toMatchObject(machine);
});

test("a file is copied out of a podman that has docker's name", async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-copy-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "ca.pem"), "content");
  await create({ cwd: folder, file: join(folder, "copy.tar") }, ["ca.pem"]);
  const branches = `"cp --follow-link") exit 125 ;; "cp kv:/ca.pem") /bin/cat ${folder}/copy.tar ;;`;
  const [found] = (await searchEngines(undefined, mockEngine({ flags: [], branches }))).containers;
  expect([await found?.readFile("/ca.pem"), await found?.readFile("/none")]).toEqual(["content", undefined]);
});

const own = { name: "a", "advertise-client-urls": "http://a:2379", "initial-advertise-peer-urls": "http://a:2380" };
const listed = (name: string, client: string, peer: string) => ({
  name,
  clientUrls: [`http://${client}:2379`],
  peerUrls: [`http://${peer}:2380`],
});

test.each([
  ["the same", listed("a", "a", "a"), own, false],
  ["an edited name", listed("old", "a", "a"), own, false],
  ["an edited client URL", listed("a", "old", "a"), own, false],
  ["a peer URL that etcd no longer reads", listed("a", "a", "old"), own, false],
  ["no name yet", listed("", "b", "b"), own, false],
  ["another name and other URLs", listed("b", "b", "b"), own, true],
  ["the same name and other URLs", listed("a", "b", "b"), own, true],
  ["a name, where the container has none", listed("b", "localhost", "localhost"), {}, true],
  [
    "the default name and another client URL",
    listed("default", "b", "b"),
    { "advertise-client-urls": "http://a:2379" },
    true,
  ],
])("whoever answers with %s is told from another etcd", (_, entry, settings, expected) => {
  expect(isOther(entry, { settings, hasAllSettings: true })).toBe(expected);
});

test("nobody is another etcd than a member whose name is not known", () => {
  expect(isOther(listed("b", "b", "b"), { settings: {}, hasAllSettings: false })).toBe(false);
});
