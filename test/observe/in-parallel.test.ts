import { expect, it } from "vitest";
import { observe } from "../../src/engine/observe/observe.ts";
import type { World } from "../../src/world/world.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

it("asks each member for its connections once, and waits for no host before that", async () => {
  const spec = sampleSpec();
  const fake = new FakeWorld(spec);
  await attempt(fake);
  const session = fake.session();
  const events: string[] = [];
  const world: World = {
    ...session,
    cluster: {
      ...session.cluster,
      peerLinks(url, deadline) {
        events.push("links asked");
        return session.cluster.peerLinks(url, deadline);
      },
    },
    host(name) {
      const host = session.host(name);
      return Object.assign(Object.create(host) as typeof host, {
        async observe(question: Parameters<typeof host.observe>[0]) {
          await session.clock.sleep(1_000);
          events.push("host answers");
          return host.observe(question);
        },
      });
    },
  };
  const { peers = {} } = await observe(spec, world, []);
  expect(events).toEqual([...spec.members.map(() => "links asked"), ...spec.members.map(() => "host answers")]);
  expect(Object.values(peers).map((connected) => connected?.length)).toEqual([2, 2, 2]);
});
