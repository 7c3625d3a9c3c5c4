/** Podman does not remove a container that another names, so a relay must not keep a unit from replacing its member. */
import { expect, test } from "vitest";
import { helperContainer } from "../../src/adapters/host/places/container/engine/beside-member.ts";

test.each([
  ["Podman", { OCIRuntime: "crun" }, "--network=ns:/run/netns/one"],
  ["Docker", {}, "--network=container:etcd"],
])("a relay of %s enters the member's network in that engine's way", async (_, ofEngine, option) => {
  const member = { Name: "/etcd", Config: {}, NetworkSettings: { SandboxKey: "/run/netns/one" }, ...ofEngine };
  const words: string[] = [];
  const attempt = async (...args: string[]) => {
    words.push(...args);
    return { status: 0, stderr: "" };
  };
  const request = { image: "busybox:1.37", isRelay: true };
  await helperContainer({ attempt } as never, "etcd", async () => member as never, request as never).start(undefined);
  expect(words.filter((word) => word.startsWith("--network"))).toEqual([option]);
});
