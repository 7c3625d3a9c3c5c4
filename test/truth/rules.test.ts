/** The judge's pure rules can fail, and do not fail for a true statement. */
import { expect, test } from "vitest";
import { isSame, type Look, type Seen } from "./judge.ts";
import { brokenPromise, falseAlarm, objectsIn, type Situation } from "./rules.ts";
import { understated } from "./stated-loss.ts";

const sound: Seen = { url: "a", writes: true, keys: { one: 2, two: 3 }, revision: 3, clusterId: "c1", term: 2 };
const dead: Seen = { url: "b", writes: false, error: "no answer" };
const behind: Seen = { ...dead, keys: { one: 2 }, revision: 2, clusterId: "c1" };

const lookAt = (members: readonly Seen[], endpoints = members): Look => ({
  members: members.map((seen) => ({ ...seen, pid: 1 })),
  endpoints,
});
const seeing = (...seen: Parameters<typeof lookAt>): Situation => ({
  look: lookAt(...seen),
  access: "file",
  clusterId: "c1",
});
const saying = (code: number, output: object = {}) => ({ code, stdout: `${JSON.stringify(output)}\n`, stderr: "" });
const down = saying(1, { verdict: { state: "down", summary: "no member answers" } });
const noQuorum = saying(1, { error: { code: "E_NO_QUORUM" } });

test("exit 0 breaks a promise only beside a fault", () => {
  expect(brokenPromise("health", saying(0), seeing([sound, dead]))).toMatchObject([{ rule: 1 }]);
  expect(brokenPromise("health", saying(1), seeing([sound, dead]))).toEqual([]);
  expect(brokenPromise("health", saying(0), seeing([sound, sound]))).toEqual([]);
});

test("a member that lags has the same data, and one that writes without a key has not", () => {
  expect(brokenPromise("hash-check", saying(0), seeing([sound, behind]))).toEqual([]);
  const short = { ...behind, writes: true };
  expect(brokenPromise("hash-check", saying(0), seeing([sound, short]))).toMatchObject([{ rule: 1 }]);
});

test("down is false only while an endpoint of this cluster writes", () => {
  expect(falseAlarm("status", down, seeing([sound, sound, dead]))).toMatchObject([{ rule: 2 }]);
  expect(falseAlarm("status", down, seeing([{ ...sound, clusterId: "c2" }, dead, dead]))).toEqual([]);
  expect(falseAlarm("status", down, seeing([sound, sound, dead], [dead]))).toEqual([]);
});

test("down may be true behind a balancer that also leads to a cluster without a quorum", () => {
  const other = { ...sound, clusterId: "c2" };
  const balancer = { ...other, url: "front" };
  expect(falseAlarm("health", down, seeing([other, behind], [balancer]))).toEqual([]);
  expect(falseAlarm("health", down, seeing([other, dead], [balancer]))).toMatchObject([{ rule: 2 }]);
});

test("no quorum is false while a majority writes, also at other endpoints", () => {
  expect(falseAlarm("backup", noQuorum, seeing([sound, sound, dead], [dead]))).toMatchObject([{ rule: 2 }]);
  expect(falseAlarm("backup", noQuorum, seeing([behind, dead, dead]))).toEqual([]);
});

test("an election between two looks is a change", () => {
  expect(isSame(lookAt([sound]), lookAt([sound]))).toBe(true);
  expect(isSame(lookAt([sound]), lookAt([{ ...sound, term: 3 }]))).toBe(false);
});

test("a lost key must be named, unless the loss is called unknown", () => {
  const listed = { loss: "keys", logged: [{ keys: ["named"] }] };
  const printed = (setAside: object) => objectsIn(saying(0, { setAside: [setAside] }).stdout);
  expect(understated(printed(listed), ["named", "other"])).toEqual(["other"]);
  expect(understated(printed({ loss: "nothing", doubt: "differs" }), ["other"])).toEqual(["other"]);
  expect(understated(printed({ ...listed, loss: "unknown" }), ["named", "other"])).toEqual([]);
});
