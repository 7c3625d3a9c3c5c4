/** Hazards of a plan itself: the versions that it installs, and the machines on which it restarts members. */
import { expect, it } from "vitest";
import { converge } from "../../src/engine/plan/converge.ts";
import { hazardsOfSteps } from "../../src/engine/plan/hazards/of-steps.ts";
import { noExec, observationOf, problemLine, type Situation } from "./observed.ts";
import { otherwise } from "./world-of.ts";

const adopted = { adopted: { unit: "u", config: "c" }, config: "c", unit: "u" } as const;
const adoptedAsIs = { adopted: adopted.adopted };
const unsuitable = { systemd: undefined, memoryTotal: 1, disks: { "/opt/etcd": noExec, "/var/lib/etcd": noExec } };

it.each<[string, Situation, string[]]>([
  [
    "an adopted member that is restarted on an unsuitable machine",
    { of: { c: adopted }, hosts: { c: unsuitable } },
    ["E_NO_SYSTEMD c", "E_NOEXEC c"],
  ],
  [
    "a member that was not adopted, on an unsuitable machine",
    { of: { c: { config: "x" } }, hosts: { c: unsuitable } },
    [],
  ],
  [
    "an adopted member that is not restarted",
    { hosts: { c: unsuitable }, of: { c: { adopted: adopted.adopted } } },
    [],
  ],
  ["an adopted member on a suitable machine", { of: { c: adopted }, hosts: { b: unsuitable } }, []],
  [
    "an adopted member that gets certificates",
    { hosts: { c: unsuitable }, of: { c: { ...adoptedAsIs, trust: "renewal-due" } } },
    [],
  ],
  [
    "a refused version that is already installed",
    {
      of: { all: { releases: { "3.5.1": "sealed", "3.5.30": "sealed" } } },
      request: { version: "3.5.1", hops: ["3.5.1"], versionGiven: true },
    },
    [],
  ],
  [
    "a refused version that is to be installed",
    { members: "level; level (leads); stopped", request: { version: "3.5.1", hops: ["3.5.1"], versionGiven: true } },
    ["E_RELEASE_REFUSED a", "E_RELEASE_REFUSED b", "E_RELEASE_REFUSED c"],
  ],
])("finds the hazards of %s", (_what, situation, expected) => {
  const { request, facts } = otherwise(situation);
  const context = { ...request, request, facts, observation: observationOf(situation) };
  const found = hazardsOfSteps(context, converge(request, facts, []));
  expect(
    found.map(({ code, member }) => `${code} ${member}`),
    found.map(problemLine).join("\n"),
  ).toEqual(expected);
});

it("checks the members in every v3 store twice in an upgrade to 3.6", () => {
  const { request, facts } = otherwise({
    ...{ of: { all: { version: "3.5.30" } }, request: { version: "3.6.16", hops: ["3.6.16"], from: "3.5.30" } },
  });
  const titles = converge(request, facts, []).stages.map(({ title }) => title);
  expect(titles.filter((title) => title.includes("right member list"))).toEqual([
    "check that each database has the right member list for etcd 3.6",
    "check again that each database has the right member list for etcd 3.6",
  ]);
});
