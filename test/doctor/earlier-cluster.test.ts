/** Which lines of a host's journal are those of the member that the cluster file names. */
import { expect, test } from "vitest";
import type { HostLogs } from "../../src/adapters/host/host.ts";
import { questionFor } from "../../src/engine/observe/question.ts";
import { subjectOf } from "../../src/jobs/doctor/hosts/examine-hosts.ts";
import { examinedHostOf } from "../../src/jobs/doctor/hosts/examined-host.ts";
import { ownLogBegins } from "../../src/jobs/doctor/hosts/own-log.ts";
import type { HostSubject } from "../../src/jobs/doctor/hosts/host-subject.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const lines = ["2026-03-14T09:00:00.000000+00:00 a etcd[7]: ready to serve client requests"];
const logs: HostLogs = {
  lines,
  start: [],
  supervisor: [],
  isCut: false,
  kernel: undefined,
  lastPid: undefined,
  memoryLimitBytes: undefined,
};

async function subjectIn(world: FakeWorld): Promise<HostSubject> {
  const { member } = world.machine("a");
  const session = world.session();
  const observed = await session.host("a").observe(questionFor(world.spec, member, []));
  await session.close();
  if (observed.reach !== "reachable") throw observed.error;
  return subjectOf(world.spec, member, observed);
}

const linesOf = (subject: HostSubject): readonly string[] | undefined =>
  examinedHostOf(subject, { logs }, 3_600_000, 0).logLines;

test("a member that is not installed has no log", async () => {
  expect(linesOf(await subjectIn(new FakeWorld(sampleSpec())))).toBeUndefined();
});

test("a member that has lost its data keeps its log, and one that has had none has what follows its unit", async () => {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  const machine = world.machine("a");
  const changes = [{ path: machine.member.paths.unit, at: 7000 }];
  machine.loseData();
  const lost = await subjectIn(world);
  expect([linesOf(lost), ownLogBegins(lost, changes)]).toEqual([lines, undefined]);
  machine.files.remove(`${machine.member.paths.state}/member.json`);
  expect(ownLogBegins(await subjectIn(world), changes)).toBe(7000);
});
