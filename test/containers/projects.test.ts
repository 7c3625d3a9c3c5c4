import { expect, test } from "vitest";
import { clustersOf, containerName, undecidedProjects } from "../../src/jobs/connect/workload/clusters.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { container, memberFlags } from "./found.ts";

const withPeers = "--listen-peer-urls=http://0.0.0.0:2380";

test.each<[string, (name: string) => string[], string[][]]>([
  ["listen for peers, and name none", (name) => ["etcd", `--name=${name}`, withPeers], [["shop", "a", "b"]]],
  ["listen for no peer", (name) => ["etcd", `--name=${name}`], []],
  ["have the same name", () => ["etcd", withPeers], []],
  ["each name only themselves", (name) => [...memberFlags(name, [name]), withPeers], []],
  ["name each other", (name) => [...memberFlags(name, ["a", "b"]), withPeers], []],
])("whether the member list must decide about the containers of a project that %s", async (_, commandOf, expected) => {
  const groups = Object.entries({ b: "shop", a: "shop", c: "blog" });
  const starts = await Promise.all(
    groups.map(([name, group]) => readStart(container(name, { group, command: commandOf(name) }))),
  );
  const projects = undecidedProjects(clustersOf(starts));
  expect(projects.map((project) => [project.name, ...project.starts.map(containerName)])).toEqual(expected);
});
