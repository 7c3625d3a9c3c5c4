/** Drills on other people's units, without a cluster file. */
import { expect } from "vitest";
import { Units } from "../harness/drivers/units.ts";
import { testOn } from "../harness/fixture.ts";
import { said } from "../support/ended.ts";
import { consentOf, expectNoTraces, verdictsIn } from "./drill-traces.ts";
import { tutorial } from "./set-ups/on-hosts.ts";

const test = testOn(() => Units.of(tutorial));

test.for(["kill-leader", "freeze-leader", "isolate-follower", "lose-data"])(
  "%s holds",
  async (fault, { cluster, place }) => {
    const ended = await cluster.run("drill", fault, ...(await consentOf(cluster)), "--json");
    expect(verdictsIn(ended.stdout), said(ended).slice(-3_000)).toEqual([`${fault}: held`]);
    await expectNoTraces(place.lab.hosts);
    await cluster.expectWhole(ended);
  },
);
