/** A recovery that fails after it has stopped members. */
import { expect, it } from "vitest";
import { adoptedNodes } from "../../fake/kubeadm/kubeadm-world.ts";
import { recover } from "../../fake/kubeadm/repairs.ts";
import { expectDone, expectWhole, kubeadmFiles } from "./expectations.ts";

it("starts again what ran, leaves no record of itself, and can be begun again", async () => {
  const world = await adoptedNodes();
  await world.loseData("b", "c");
  const files = kubeadmFiles(world);
  const { identity } = world.kubelet("a").process!;
  const [failed] = await recover(world, {
    onEvent(event) {
      if (event.type !== "stage-started" || event.title !== "stop all members") return;
      world.machine("c").beforeAction = (action) => {
        if (action.do === "stop") throw new Error("busy");
      };
    },
  });
  await world.wait();
  expect(failed?.report?.outcome).toBe("failed");
  expect(world.machine("a").done).toContain("stop etcd");
  expect(world.kubelet("a").process?.identity).toEqual(identity);
  expect(kubeadmFiles(world)).toEqual(files);

  world.machine("c").beforeAction = undefined;
  const again = (await recover(world)).at(-1);
  expect(again?.plan?.before.recovery).toBeUndefined();
  expectDone(again);
  await expectWhole(world);
});
