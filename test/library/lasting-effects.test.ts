/** `undo` takes back edits of the cluster file. It says so of whatever else a run has done. */
import { describe, expect, it } from "vitest";
import { wayBack } from "../../src/jobs/up/way-back.ts";
import { attempt } from "../fake/attempt.ts";
import { CountingWorld, killedIn, restore } from "../fake/restoring.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const edited = { spec: sampleSpec({ members: 1, settings: { "max-snapshots": "7" } }), file: "edited", downtime: true };

const operations = {
  restore: (world: CountingWorld) => restore(world, edited),
  ca(world: CountingWorld) {
    world.operator.authority.changeCa();
    return attempt(world, edited);
  },
  revocation(world: CountingWorld) {
    const at = new Date(world.clock.now()).toISOString();
    world.operator.authority.revoke({ name: "leaked", serial: "0A", reason: "key-compromise", at });
    return attempt(world, edited);
  },
};

async function afterEdit(): Promise<{ world: CountingWorld; edit: string }> {
  const world = new CountingWorld(sampleSpec({ members: 1 }));
  await attempt(world, { file: "first" });
  const edit = (await attempt(world, edited)).report?.run ?? "";
  world.clock.advance(1_000);
  return { world, edit };
}

describe.each(Object.entries(operations))("after an edit and a run of the kind %s", (kind, operate) => {
  it("the undo of that run is refused with a command, and the undo of the edit names what stays", async () => {
    const { world, edit } = await afterEdit();
    const { report } = await operate(world);
    expect(report?.outcome).toBe("done");
    await expect(wayBack(world.session(), report?.run ?? "")).rejects.toMatchObject({
      code: "E_NO_WAY_BACK",
      message: expect.stringContaining(" stay") as string,
      next: expect.stringMatching(/quorate (restore|certs issue)/) as string,
    });
    expect(await wayBack(world.session(), "")).toMatchObject({
      past: { file: "first" },
      undone: [{ run: edit }],
      lasting: [{ run: report?.run, kind }],
    });
  });
});

it("the undo of a restore that a later run has finished is refused too", async () => {
  const { world } = await afterEdit();
  const { events } = await restore(world, { ...edited, ...killedIn("replace the old data with the restored data") });
  world.clock.advance(1_000);
  await restore(world, edited);
  await expect(wayBack(world.session(), events[0]?.run ?? "")).rejects.toMatchObject({ code: "E_NO_WAY_BACK" });
});

it("the undo of a stop is refused, and reverts no edit", async () => {
  const { world } = await afterEdit();
  const { report } = await attempt(world, { ...edited, goal: "stopped" });
  await expect(wayBack(world.session(), report?.run ?? "")).rejects.toMatchObject({ code: "E_NO_WAY_BACK" });
});
