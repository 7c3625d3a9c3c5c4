/** doctor's sample on a real cluster: short only while nothing is suspicious. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Examination } from "../../src/jobs/doctor/examination.ts";
import { LocalOperator } from "../cli/quorate.ts";
import { execute } from "../lab/execute.ts";

const operator = new LocalOperator();
const doctor = async (...flags: readonly string[]): Promise<Pick<Examination, "diagnosis" | "sample">> =>
  JSON.parse((await operator.quorate("doctor", "--json", ...flags)).stdout) as Examination;

beforeAll(async () => {
  await operator.init();
  await operator.quorate("up", "--yes");
}, 120_000);
afterAll(() => operator.leave());

test("a healthy cluster gets a short sample, and the answer says so", async () => {
  // On a busy machine, a request may be slow enough to be suspicious.
  await expect
    .poll(async () => (await operator.quorate("doctor")).stdout, { timeout: 60_000 })
    .toMatch(/^trial is healthy: .*\n\n {2}sampled +for \d\.\d s, and no rate was suspicious/);
});

test("--sample keeps its full time", async () => {
  const { diagnosis, sample } = await doctor("--sample", "2");
  expect([diagnosis.state, sample?.endedEarly]).toEqual(["healthy", false]);
});

test("a client that has asked for a compacted revision before keeps the full time", async () => {
  const exported = (await operator.quorate("export", "etcdctl")).stdout;
  const script = `${exported}
    etcdctl=.quorate/trial/bin/current/etcdctl
    $etcdctl put a 1 && $etcdctl put a 2 && $etcdctl compact 3
    for read in 1 2 3 4; do $etcdctl get a --rev 2; done`;
  const { stderr } = await execute(["sh", "-c", script], { cwd: operator.folder });
  expect(stderr).toContain("required revision has been compacted");
  expect((await doctor()).sample?.endedEarly).toBe(false);
});
