/** Steps that meet an unusual answer of a member or a host. */
import { expect, it, vi } from "vitest";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import { digestOf } from "../../src/base/files/digest.ts";
import { trustPaths } from "../../src/engine/observe/question.ts";
import { changeCluster, leaderOf, waitUntilListed } from "../../src/engine/steps/ask-cluster.ts";
import { recordingWorld, refused, spec } from "../support/recording-world.ts";
import { performed } from "./performed.ts";

const b = memberNamed(spec, "b");

it("a leader that only the member list names is found at its first client URL", async () => {
  const status = vi.fn<(url: string) => object>((url) =>
    url === "https://x" ? { memberId: "x", leaderId: "x" } : refused(),
  );
  const members = [{ clientUrls: ["https://x", "https://second"] }];
  const { context } = recordingWorld({ "member.status": status, "member.memberList": { members } });
  expect((await leaderOf(context)).id).toBe("x");
  expect(status).toHaveBeenCalledTimes(4);
});

it("waits count from their own beginning, late in a run too", async () => {
  const { context, notes } = recordingWorld();
  await context.world.clock.sleep(3_600_000);
  const change = vi.fn<() => Promise<void>>().mockRejectedValueOnce(refused());
  await changeCluster(context, async () => false, change);
  await waitUntilListed(context, "https://never");
  expect([change.mock.calls.length, notes.length]).toEqual([2, 60]);
});

it("a member is not removed again when it leaves the member list between two requests", async () => {
  const current = vi.fn<() => object>(() => ({ members: [] }));
  current.mockReturnValueOnce({ members: [{ peerUrls: [b.peer.url] }] });
  const list = (_url: string, _deadline: number, linearizable?: boolean) => (linearizable ? current() : undefined);
  expect(await performed(["", "remove-member", { "member.memberList": list }])).toContain("nothing");
});

it("a member's store is compared with the current member list", async () => {
  const list = vi.fn<(...asked: unknown[]) => object>(() => ({ members: [] }));
  await performed(["", "compare-members", { "member.memberList": list }]);
  expect(list.mock.calls[0]?.[2]).toBe(true);
});

it("a role loses the ranges that only begin or end like a desired one", async () => {
  const ranges = ["/a/ /a0", "/a/ /z", "/ /a0", "/b/ /b0"].map((range) => range.split(" "));
  const answers = { "auth.roles": ["app"], "auth.grants": ranges.map(([key, end]) => ({ kind: "read", key, end })) };
  const page = await performed(["", "put-role", answers, { grants: ["read /a/*", "read /b/*"] }]);
  expect(page.match(/revoke.*/g)).toEqual(["revoke app read /a/ /z", "revoke app read / /a0"]);
});

it("listeners without a complaint or a missing connection pass the TLS check", async () => {
  expect(await performed(["", "prove-trust"])).not.toContain("E_");
});

it("a renewal is given the server certificate that the host has", async () => {
  const texts = { [trustPaths(spec, b).texts.server]: "old server" };
  expect(await performed(["", "renew-trust", { "host.observe": { texts } }])).toContain("renew b old server");
});

it("a removal disables only a unit that it names, and brings back the unit's drop-ins", async () => {
  const dropIn = `${b.paths.unit}.d/limits.conf`;
  const page = await performed(["", "remove-files", {}, { unit: undefined, dropIns: [dropIn] }]);
  expect(page).not.toContain("disable");
  expect(page).toContain(`move-aside ${dropIn}`);
});

it.each([
  ["an adopted unit", { [b.paths.unit]: "theirs" }, {}, true],
  ["a unit that is gone", {}, {}, false],
  ["no new unit", { [b.paths.unit]: "theirs" }, { file: undefined }, false],
])("a restart with %s", async (_, texts, change, isKept) => {
  const before = { adoptedUnit: digestOf("theirs"), kept: "/kept" };
  const answers = { hostOf: () => ({ reach: "reachable", texts }) };
  const page = await performed(["", "restart-member", answers, { before, ...change }]);
  expect([page.includes("/kept"), page.includes("start etcd")]).toEqual([isKept, true]);
});

it("a member has 15 s to stop by default", async () => {
  const act = vi.fn<() => void>();
  await performed(["", "stop-member", { "host.act": act }]);
  expect(act).toHaveBeenCalledWith("b", [{ do: "stop", unit: "etcd", graceSeconds: 15 }]);
});
