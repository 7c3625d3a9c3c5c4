/** Two members have exchanged their addresses in the file. */
import { describe, expect, it } from "vitest";
import type { MemberSpec, Spec } from "../../src/cluster-file/spec.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

/** @param parts of a and b that are exchanged */
function swapped(spec: Spec, parts: readonly (keyof MemberSpec)[]): Spec {
  const [a, b, ...rest] = spec.members;
  if (a === undefined || b === undefined) throw new Error("too few members");
  const exchanged = (own: MemberSpec, other: MemberSpec): MemberSpec => ({
    ...own,
    ...Object.fromEntries(parts.map((part) => [part, other[part]])),
  });
  return { ...spec, members: [exchanged(a, b), exchanged(b, a), ...rest] };
}

describe("two members that have exchanged in the file", () => {
  it("their hosts and addresses are renamed, with a warning", async () => {
    const world = new FakeWorld(sampleSpec());
    await attempt(world);
    const spec = swapped(sampleSpec(), ["address", "client", "peer", "host"]);
    const { plan, report } = await attempt(world, { spec });
    expect(plan?.problems.map(({ code, member }) => [code, member])).toEqual([
      ["E_RENAMED", "a"],
      ["E_RENAMED", "b"],
    ]);
    expect(plan?.problems[0]?.message).toContain("the member at 10.64.3.8 is called b now, and a in the file");
    expect(report?.outcome).toBe("done");
    expect((await attempt(world, { spec })).plan?.problems).toEqual([]);
  });

  it.each(["systemd", "process"] as const)("only their addresses are refused: %s", async (kind) => {
    const world = new FakeWorld(sampleSpec({ kind }));
    await attempt(world);
    const before = world.machines.map(({ done }) => [...done]);
    const { plan } = await attempt(world, { spec: swapped(world.spec, ["address", "client", "peer"]) });
    expect(plan?.problems.at(-1)?.message).toContain("a, b have each other's addresses");
    expect(world.machines.map(({ done }) => done)).toEqual(before);
  });
});

describe("a running member that is to listen", () => {
  const elsewhere = (spec: Spec, address: string, port: string): Spec => {
    const at = (url: string): string => url.replace("10.64.3.8", address).replace(":2380", port);
    const members = spec.members.map((member) =>
      member.name === "b"
        ? {
            ...member,
            peer: {
              ...member.peer,
              port: Number(port.slice(1)),
              url: at(member.peer.url),
              listen: member.peer.listen.map(at),
            },
          }
        : member,
    );
    return { ...spec, members };
  };

  it.each([
    ["at an address that its host does not have", elsewhere(sampleSpec(), "10.64.3.99", ":2380"), "E_ADDRESS_NOT_HERE"],
    ["on a port that another program uses", elsewhere(sampleSpec(), "10.64.3.8", ":2500"), "E_PORT_TAKEN"],
  ])("%s is not changed", async (_, spec, code) => {
    const world = new FakeWorld(sampleSpec());
    await attempt(world);
    world.machine("b").unexpectedMembers = [{ port: 2500, pid: 812, command: "consul" }];
    const { plan, report } = await attempt(world, { spec });
    expect([plan?.problems.map((problem) => problem.code), report]).toEqual([[code], undefined]);
  });
});
