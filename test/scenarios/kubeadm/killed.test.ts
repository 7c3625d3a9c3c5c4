/**
 * quorate is killed at every step boundary of a run on nodes of kubeadm, and the same command is run again.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { attempt, type Attempt, type AttemptOptions } from "../../fake/attempt.ts";
import { adoptedNodes, type KubeadmWorld } from "../../fake/kubeadm/kubeadm-world.ts";
import { rebuild, recover } from "../../fake/kubeadm/repairs.ts";
import { killedIn, restore, undo } from "../../fake/restoring.ts";
import { spreadPoints } from "../../support/matrix.ts";
import { killedAtAction } from "../killed-at-action.ts";
import { codesOf, expectWhole, foundings, kubeadmFiles, upgradeAll } from "./expectations.ts";

interface Command {
  /** What has happened to the nodes before. */
  readonly prepare?: (world: KubeadmWorld) => Promise<unknown>;
  readonly run: (world: KubeadmWorld, options: AttemptOptions) => Promise<Attempt | readonly Attempt[]>;
  /** Its answer when the killed run had made its last change. */
  readonly tooLate?: string;
  readonly expectEnd?: typeof expectWhole;
}

async function expectGivenBack(world: KubeadmWorld, what?: string): Promise<void> {
  await world.wait();
  const nodes = world.machines.map(({ files, kubelet }) => [kubelet?.apiServer.ready, files.names("/var/lib/quorate")]);
  expect(nodes, what).toEqual(world.machines.map(() => ["yes", []]));
}

const commands: Readonly<Record<string, Command>> = {
  restore: { run: restore },
  "restore of lost data": { prepare: (world) => world.loseData("a", "b", "c"), run: restore },
  undo: {
    prepare: (world) => restore(world, killedIn("finish the restore")),
    run: undo,
    tooLate: "E_RESTORE_UNDO",
    expectEnd: (world, what) => world.wait().then(() => expectWhole(world, what)),
  },
  rebuild: { run: (world, options) => rebuild(world, "b", options) },
  "recovery of one member": { prepare: (world) => world.loseData("b"), run: recover },
  "recovery from the first node": { prepare: (world) => world.loseData("b", "c"), run: recover },
  "recovery from the last node": { prepare: (world) => world.loseData("a", "b"), run: recover },
  destroy: {
    prepare: (world) => attempt(world, { goal: "stopped" }),
    run: (world, options) => attempt(world, { ...options, goal: "absent" }),
    expectEnd: expectGivenBack,
  },
};

describe.each(Object.entries(commands))("%s", (name, { prepare, run, tooLate, expectEnd = expectWhole }) => {
  async function prepared(): Promise<{ world: KubeadmWorld; files: unknown }> {
    const world = await adoptedNodes();
    await upgradeAll(world);
    const files = kubeadmFiles(world);
    await prepare?.(world);
    return { world, files };
  }

  it.each([false, true])("ends the same after a kill at any boundary; all nodes reboot: %s", async (reboots) => {
    const [undisturbed] = [await run((await prepared()).world, {})].flat();
    expect(undisturbed?.report?.outcome).toBe("done");
    for (const at of spreadPoints(`kubeadm-${name}-${reboots}`, undisturbed?.boundaries ?? 0, 4)) {
      const { world, files } = await prepared();
      const founded = foundings(world);
      await run(world, { atBoundary: (n, session) => void (n === at && session.kill()) });
      await (reboots ? world.rebootAll() : world.wait());
      const codes = [await run(world, {})].flat().flatMap(codesOf);
      const unexpected = codes.filter((code) => code !== tooLate && code !== "E_RESTORE_USED");
      expect(unexpected, `at ${at}`).toEqual([]);
      await expectEnd(world, `at ${at}`);
      expect([kubeadmFiles(world), foundings(world)], `at ${at}`).toEqual([files, founded]);
    }
  });
});

it("a restart that is killed at any action leaves nothing stopped that `up` does not start", async () => {
  for (let at = 1, isKilled = true; isKilled; at += 1) {
    const world = await adoptedNodes();
    isKilled = (await killedAtAction(world, at, { goal: "restarted", only: ["b"] })).killed;
    await world.wait();
    expect(codesOf(await attempt(world)), `at ${at}`).toEqual([]);
    await expectWhole(world, `at ${at}`);
  }
});
