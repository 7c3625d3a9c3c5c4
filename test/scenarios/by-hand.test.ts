/** The member list was changed with etcdctl. */
import { describe, expect, it } from "vitest";
import { memberIdOf } from "../../src/adapters/etcd/identity.ts";
import { only } from "./changes.ts";
import { Scenario } from "./scenario.ts";

const idsIn = ({ world }: Scenario): string[] =>
  world.spec.members.map(({ peer }) => memberIdOf([peer.url], world.spec.token));

describe("a member that is only in the member list", () => {
  it("is reported with its ID, which --remove accepts", async () => {
    const scenario = new Scenario(only("abc"));
    await scenario.formed();
    await scenario.world.operator.ledger.recordKnownMembers(only("a").members);
    const [, b = "", c = ""] = idsIn(scenario);
    const refused = await scenario.up({ spec: only("a") });
    expect(refused.plan?.problems.map(({ next }) => next)).toEqual([
      `name it in the file, or remove it with --remove ${b}`,
      `name it in the file, or remove it with --remove ${c}`,
    ]);
    const { plan } = await scenario.up({ spec: only("a"), remove: [b, `0x00${c.toUpperCase()}`] });
    expect(plan?.problems.filter(({ severity }) => severity !== "warn")).toEqual([]);
    expect(plan?.stages.flatMap(({ steps }) => steps).filter(({ kind }) => kind === "remove-member")).toHaveLength(2);
  });

  it("cannot be removed by its ID when it is in the cluster file", async () => {
    const scenario = new Scenario(only("abc"));
    await scenario.formed();
    const { plan } = await scenario.up({ remove: [idsIn(scenario)[1] ?? ""] });
    expect(plan?.problems).toMatchObject([
      { code: "E_USAGE", severity: "refuse", message: "--remove b: this member is in the cluster file" },
    ]);
  });
});

it("a member that was removed, lost its data and was added again joins the existing cluster", async () => {
  const scenario = new Scenario(only("abc"));
  await scenario.formed();
  const c = scenario.world.machine("c");
  const replica = scenario.world.etcd.of(c.supervisor.process ?? expect.fail("c does not run"));
  const [, , id = ""] = idsIn(scenario);
  const entry = replica.members.get(id) ?? expect.fail("c is not a member");
  c.powerOff();
  c.files.remove(c.member.paths.data);
  c.powerOn();
  replica.members.delete(id);
  replica.members.set("add", { ...entry, id: "add", name: "", clientUrl: undefined });
  const { plan } = await scenario.up();
  const [start] = plan?.stages.flatMap(({ steps }) => steps).filter(({ kind }) => kind === "start-member") ?? [];
  expect(start).toMatchObject({ member: "c", bootstrap: { text: expect.stringContaining("STATE=existing") } });
});
