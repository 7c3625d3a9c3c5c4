/** Plans for hosts and members in a state that quorate does not leave behind. */
import { expect, it } from "vitest";
import type { MemberFacts } from "../../src/engine/observe/facts.ts";
import { converge } from "../../src/engine/plan/converge.ts";
import { pageOf } from "./outline.ts";
import { otherwise, worldOf, type Otherwise } from "./world-of.ts";

const { a, c } = otherwise({}).facts.members as Readonly<Record<"a" | "c", MemberFacts>>;
/** It runs with a unit and binaries that quorate did not install. */
const adopted = { adopted: { unit: "theirs", config: a.config }, releases: {}, user: "no" } as const;
const skipped = { version: undefined, settings: { "v2-deprecation": "write-only-skip-check" }, accept: [] };

const cases: Readonly<Record<string, Otherwise>> = {
  "a host without the user, a unit that is not enabled, and a folder that other users can read": {
    of: {
      a: { user: "no" },
      b: { enabled: "no" },
      c: { directories: { ...c.directories, "/var/lib/etcd": "0755 etcd:etcd" } },
    },
  },
  "a host without the folder for quorate's records": {
    of: {
      a: {
        directories: Object.fromEntries(Object.entries(a.directories).filter(([path]) => !path.includes("quorate"))),
      },
    },
  },
  "an adopted member": { of: { a: { ...adopted, unit: "theirs" } } },
  "an adopted member whose unit was changed": { of: { a: { ...adopted, unit: "changed" } } },
  "other settings for a cluster with an adopted member": {
    change: "settings",
    of: { a: { ...adopted, unit: "theirs" } },
  },
  "a stopped member that has data and is not in the member list": {
    ...{ members: "level; level (leads); stopped", of: { c: { listed: "absent", listedPeerUrl: "" } } },
  },
  "a new host for a cluster whose ID is unknown": {
    ...{ change: "add 1", members: "level; level; level (leads); prepared", facts: { formed: "no" } },
  },
  "an upgrade while a downgrade is enabled": {
    ...{ change: "upgrade", members: "hung; level (leads); level", facts: { downgrade: "3.5" } },
  },
  "an upgrade to 3.6 with a setting that skips the check for keys of the v2 API": {
    ...{ change: "upgrade", members: "level (leads)", request: { downtime: true }, spec: { etcd: skipped } },
  },
  "an upgrade while the version of a member is unknown": { change: "upgrade", of: { a: { version: "" } } },
  "an upgrade while it is unknown whether a member is connected": {
    change: "upgrade",
    of: { c: { connected: "unknown" } },
  },
  "other settings while a member lags behind, and the host of a removed member is unreachable": {
    change: "settings and remove 1",
    members: "lagging; level (leads); level; cut off, dead",
    of: { d: { listed: "absent", listedPeerUrl: "" } },
  },
  "an upgrade while a member lags behind": { change: "upgrade", of: { c: { caughtUp: "no" } } },
  "an upgrade while it is unknown whether a former member was removed": {
    ...{ change: "upgrade", of: { c: { membership: "former", listed: "unknown" } } },
  },
  "an upgrade while a removed member still runs an older minor version": {
    change: "upgrade and replace 1",
    members: "level; level (leads); level; level",
    of: { c: { listed: "absent", listedPeerUrl: "", version: "3.4.37", reachable: "no" } },
  },
  "another address while the leader is not restarted at its new peer URL yet": {
    ...{ change: "readdress 1", members: "other configuration (leads); level; level", request: { awaited: ["a"] } },
  },
  "other settings while a follower is not restarted at its new peer URL yet": {
    ...{ change: "settings", request: { awaited: ["c"] } },
  },
  "other settings while no member is restarted at its new peer URL yet": {
    ...{ change: "settings", members: "level (leads); level; level", request: { awaited: ["a", "b", "c"] } },
  },
  "another address while it is unknown which members are connected": {
    ...{ change: "readdress 1, downtime accepted", of: { all: { connected: "unknown" } } },
  },
};

it("plans repairs of hosts and members", async () => {
  const page = pageOf(Object.entries(cases).map(([title, other]) => [title, otherwise(other)]));
  await expect(page).toMatchFileSnapshot("__golden__/repairs.txt");
});

it.each([
  ["disk lost", "c has lost its data"],
  ["announced", "c was added with another address"],
])("gives the reason for removing a desired member: %s", (state, title) => {
  const { request, facts } = worldOf("readdress 1", `level; level (leads); ${state}`);
  expect(converge(request, facts, []).stages.map((stage) => stage.title)).toContain(title);
});
