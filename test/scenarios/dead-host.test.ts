import { expect, it } from "vitest";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

it("no step of a replacement asks the member whose host is dead", async () => {
  const four = sampleSpec({ members: 4 });
  const without = (name: string) => ({ ...four, members: four.members.filter((member) => member.name !== name) });
  const world = new FakeWorld(without("d"));
  world.add(without("b"));
  await attempt(world);
  world.machine("b").powerOff();
  world.etcd.settle();
  const asked = new Set<string>();
  let isInStage = false;
  const { report } = await attempt(world, {
    spec: without("b"),
    onEvent({ type }, { cluster }) {
      if (type === "stage-started" || type === "stage-done") isInStage = type === "stage-started";
      if (type !== "run-started") return;
      const member = cluster.member.bind(cluster);
      cluster.member = (url) => {
        if (isInStage) asked.add(url);
        return member(url);
      };
    },
  });
  expect(report?.outcome).toBe("done");
  expect([...asked].sort()).toEqual(
    without("b")
      .members.map(({ client }) => client.url)
      .sort(),
  );
});
