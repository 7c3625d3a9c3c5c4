import { expect, test } from "vitest";
import { firstLogHazards } from "../../src/engine/plan/hazards/first-log.ts";
import { withEmptyEntries } from "../../src/engine/steps/empty-entries.ts";
import { joiningSettings } from "../../src/engine/steps/first-start.ts";
import { FakeClock } from "../fake/fake-clock.ts";

const withoutV2 = { "listen-peer-urls": "http://10.0.0.1:2380" };
const bare = { ...withoutV2, "enable-v2": "true" };
const whole = { ...bare, "initial-advertise-peer-urls": "http://10.0.0.1:2380" };

/** The settings of each member; undefined for one whose host is not named. The member a joins. */
function advice(members: Record<string, object | undefined>, joinsByLog = true, place: object = {}): string[] {
  const placed = Object.entries(members).filter(([, settings]) => settings !== undefined);
  const spec = {
    service: { kind: "owners-unit" },
    members: Object.keys(members).map((name) => ({ name, paths: { unit: "" } })),
    machines: { members: placed.map(([name]) => ({ name, place: { kind: "owners-unit", machine: {}, ...place } })) },
  };
  const hosts = placed.map(([name, settings]) => [name, { reach: "reachable", definition: { settings } }] as const);
  const context = { spec, observation: { hosts: Object.fromEntries(hosts) } };
  const plan = { stages: [{ steps: [{ kind: "start-member", member: "a", joinsByLog }] }] };
  return firstLogHazards(context as never, plan as never).map(({ message }) => message);
}

test("with the v2 API, a join is refused when another member would tell it to answer on localhost", () => {
  expect(advice({ a: whole, b: bare, c: whole })).toEqual([expect.stringContaining("a could not join")]);
});

test("without the v2 API, such a member joins on a snapshot", () => {
  expect(advice({ a: withoutV2, b: withoutV2, c: withoutV2 })).toEqual([]);
});

test("the flag is not needed by the member that joins, nor by a listener on every address without TLS", () => {
  expect(advice({ a: bare, b: whole, c: { "listen-peer-urls": "http://0.0.0.0:2380" } })).toEqual([]);
  expect(advice({ a: bare, b: whole, c: { "listen-peer-urls": "https://0.0.0.0:2380" } })).toHaveLength(1);
});

test("members that were not read are taken to be set up like the one that was", () => {
  expect(advice({ a: bare, b: undefined, c: undefined })).toEqual([expect.stringContaining("a could not join")]);
  expect(advice({ a: whole, b: undefined, c: undefined })).toEqual([]);
});

test("a plan without such a join is not refused", () => {
  expect(advice({ a: bare, b: bare }, false)).toEqual([]);
});

test("a join is not refused where the owner's program can be started once, which a container's cannot", () => {
  const program = "/usr/bin/etcd";
  expect(advice({ a: bare, b: bare }, true, { program })).toEqual([]);
  expect(advice({ a: bare, b: bare }, true, { program, container: { program: "docker" } })).toHaveLength(1);
});

test("that start has the owner's settings, with the member list in place of any way to bootstrap", () => {
  const member = { name: "a", peer: { url: "http://10.0.0.1:2380" }, paths: { data: "/var/lib/etcd" } };
  const written = { ...bare, "quota-backend-bytes": "9", "discovery-srv": "example", "log-outputs": "/var/log/etcd" };
  const listed = [
    { id: "1f", name: "", peerUrls: ["http://10.0.0.1:2380"] },
    { id: "2f", name: "b", peerUrls: ["http://10.0.0.2:2380", "http://b:2380"] },
    { id: "3f", name: "", peerUrls: ["http://10.0.0.3:2380"] },
  ];
  expect(joiningSettings(member as never, written, listed)).toEqual({
    ...whole,
    name: "a",
    "data-dir": "/var/lib/etcd",
    "quota-backend-bytes": "9",
    "initial-cluster": "a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,b=http://b:2380,3f=http://10.0.0.3:2380",
    "initial-cluster-state": "existing",
  });
});

test("an idle cluster gets entries while that start waits for its member, and none after its failure", async () => {
  const clock = new FakeClock();
  const start = Promise.withResolvers<void>();
  let entries = 0;
  const alarms = async () => void ((entries += 1) === 3 && start.reject(new Error("did not catch up")));
  await expect(withEmptyEntries({ alarms } as never, clock, start.promise)).rejects.toThrow("did not catch up");
  await clock.sleep(60_000);
  expect(entries).toBe(3);
});
