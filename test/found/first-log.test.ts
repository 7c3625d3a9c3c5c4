import { expect, test } from "vitest";
import { firstLogHazards } from "../../src/engine/plan/hazards/first-log.js";

const bare = { "listen-peer-urls": "http://10.0.0.1:2380" };
const whole = { ...bare, "initial-advertise-peer-urls": "http://10.0.0.1:2380" };

/** The settings of each member; undefined for one whose host is not named. The member a joins. */
function advice(members: Record<string, object | undefined>, joinsByLog = true): string[] {
  const placed = Object.entries(members).filter(([, settings]) => settings !== undefined);
  const spec = {
    members: Object.keys(members).map((name) => ({ name, paths: { unit: "" } })),
    machines: { members: placed.map(([name]) => ({ name, place: { kind: "owners-unit" } })) },
  };
  const hosts = placed.map(([name, settings]) => [name, { reach: "reachable", definition: { settings } }] as const);
  const context = { spec, observation: { hosts: Object.fromEntries(hosts) } };
  const plan = { stages: [{ steps: [{ kind: "start-member", member: "a", joinsByLog }] }] };
  return firstLogHazards(context as never, plan as never).map(({ message }) => message);
}

test("a join is refused when another member would tell it to answer on localhost", () => {
  expect(advice({ a: whole, b: bare, c: whole })).toEqual([expect.stringContaining("the settings of b have no")]);
});

test("the flag is not needed by the member that joins, nor by a listener on every address without TLS", () => {
  expect(advice({ a: bare, b: whole, c: { "listen-peer-urls": "http://0.0.0.0:2380" } })).toEqual([]);
  expect(advice({ a: bare, b: whole, c: { "listen-peer-urls": "https://0.0.0.0:2380" } })).toHaveLength(1);
});

test("members that were not read are taken to be set up like the one that was", () => {
  expect(advice({ a: bare, b: undefined, c: undefined })).toEqual([expect.stringContaining("can join only if")]);
  expect(advice({ a: whole, b: undefined, c: undefined })).toEqual([]);
});

test("a plan without such a join is not refused", () => {
  expect(advice({ a: bare, b: bare }, false)).toEqual([]);
});
