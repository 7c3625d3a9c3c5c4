/** doctor's short sample of a healthy cluster whose hosts are named with --ssh. */
import { expect } from "vitest";
import type { Examination } from "../../src/jobs/doctor/examination.ts";
import { Units } from "../harness/drivers/units.ts";
import { testOn } from "../harness/fixture.ts";
import { kubespray } from "./set-ups/on-hosts.ts";

const test = testOn(() => Units.of(kubespray));

test("it ends early, and has read each host and its log", async ({ cluster }) => {
  async function examined(): Promise<unknown> {
    const { stdout } = await cluster.run("doctor", "--json");
    const { diagnosis, sample } = JSON.parse(stdout) as Examination;
    const unseen = diagnosis.notSeen.filter(({ kind }) => kind === "host" || kind === "log");
    return { state: diagnosis.state, endedEarly: sample?.endedEarly, unseen };
  }
  // On a busy machine, a request may be slow enough to be suspicious.
  await expect.poll(examined, { timeout: 40_000 }).toEqual({ state: "healthy", endedEarly: true, unseen: [] });
});
