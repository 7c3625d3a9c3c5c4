/** quorate is killed several times during a change of the CA. */
import { afterEach, describe, expect, it } from "vitest";
import { makeNextCa } from "../../src/adapters/pki/next-ca.ts";
import { verdictLine } from "../workload/verdict-line.ts";
import { connectTo, ownFiles } from "./handshakes.ts";
import { writeTo } from "./load.ts";
import { TrustSite } from "./site.ts";

/** The number of step boundaries after which each run is killed. */
const strides = [5, 9, 7, 11];

describe("a change of the CA of three members of etcd 3.5.30", () => {
  let site: TrustSite;
  afterEach(() => site?.remove());

  /** Repeats the call until it returns a value: a member that was restarted just before a kill may not serve yet. */
  async function retry<T>(act: () => Promise<T | undefined>): Promise<T | undefined> {
    for (let turn = 0; turn < 30; turn += 1) {
      const result = await act();
      if (result !== undefined) return result;
      await new Promise((resolve) => setTimeout(resolve, 500));
    }
    return undefined;
  }

  /** @returns the signal that ended the run, or its output when it changed nothing */
  async function killedAt(stride: number): Promise<string> {
    let output = "";
    const ended = await retry(async () => {
      output = await site.upInProcess(stride);
      // The lock of the killed run may still be held for a moment.
      return output.startsWith("0") || output.includes("E_LOCKED") ? undefined : output;
    });
    return ended ?? output;
  }

  it("continues after every kill, and loses no acknowledged write", async () => {
    site = await TrustSite.of("3.5.30");
    await site.up();
    const spec = await site.spec();
    await makeNextCa(spec);
    const load = await writeTo(spec);
    const ends = await load.during("change", async () => {
      const signals: string[] = [];
      for (const stride of strides) signals.push(await killedAt(stride));
      return signals;
    });
    expect(ends).toEqual(strides.map(() => "SIGKILL"));
    await load.during("change", () => retry(async () => ((await site.up()).stages.length === 0 ? true : undefined)));
    const verdict = await load.stop();
    console.log(`killed ${ends.length} times during a change of the CA: ${verdictLine(verdict)}`);
    expect(verdict).toMatchObject({ failed: 0, lost: 0 });
    const plan = await site.plan();
    expect([plan.stages, plan.problems]).toEqual([[], []]);
    expect(plan.before.trusted).not.toContain("+");
    const answers = await Promise.all(spec.members.map(({ client }) => connectTo(client.url, ownFiles(spec))));
    expect(answers).toEqual([undefined, undefined, undefined]);
  }, 900_000);
});
