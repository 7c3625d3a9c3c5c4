import { describe, expect, test } from "vitest";
import { createLab } from "./lab.ts";
import { everyPoint, explores, oneOf } from "../support/matrix.ts";
import { healthLine, Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

/** Six steps on each of three hosts, and a boundary before and after each. */
const boundaries = everyPoint(36);

/** Kill the first `up` at a boundary, and let a second one finish. @returns false when the run has no such boundary */
async function survives(at: number): Promise<boolean> {
  const lab = await createLab();
  try {
    const operator = await Operator.of(lab);
    const killed = await operator.killedAt(at, "up", "--yes");
    if (killed.code === 0) return false;
    expect(killed.code, `boundary ${at}: ${said(killed)}`).toBe(255);

    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, `after boundary ${at}: ${said(up)}`).toBe(0);
    for (const host of lab.hosts) expect(up.stdout).toMatch(healthLine(host.address));
    const plan = await operator.quorate(["plan"]);
    expect(plan.code, `after boundary ${at}: ${said(plan)}`).toBe(0);
    for (const host of lab.hosts) {
      const temporaryFiles = await host.must(
        "find /etc/etcd /opt/etcd /var/lib/quorate /etc/systemd/system -name '.*' ! -name . -mmin -5",
      );
      expect(temporaryFiles, `left behind by boundary ${at}`).toBe("");
    }
    return true;
  } finally {
    await lab.destroy();
  }
}

describe("a second `up`", () => {
  test("completes the cluster, at whichever step boundary the first one was killed", async () => {
    const taken = oneOf(27, boundaries);
    // The boundary after the last one must not exist. This checks that an exploration has them all.
    const queue = explores ? [...taken, boundaries.length + 1] : [...taken];
    const survived: number[] = [];
    const workThrough = async (): Promise<void> => {
      for (let at = queue.shift(); at !== undefined; at = queue.shift()) if (await survives(at)) survived.push(at);
    };
    await Promise.all([workThrough(), workThrough(), workThrough()]);
    expect(survived.toSorted((one, other) => one - other)).toEqual(taken);
  }, 1_200_000);
});
