/**
 * `quorate destroy` finds everything that quorate installed, also on hosts and in folders that left the file.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { PathsSpec, Spec } from "../../src/cluster-file/spec.ts";
import { nothingToDo } from "../../src/render/plan-text.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { only } from "./changes.ts";
import { Scenario } from "./scenario.ts";

const at = (paths: Partial<PathsSpec>): Spec => {
  const spec = sampleSpec();
  return { ...spec, members: spec.members.map((member) => ({ ...member, paths: { ...member.paths, ...paths } })) };
};
const problemsOf = ({ plan }: Awaited<ReturnType<Scenario["destroy"]>>): string[][] =>
  (plan?.problems ?? []).map(({ code, member = "", severity }) => [code, member, severity]);

async function shrunk(): Promise<Scenario> {
  const scenario = new Scenario(only("abc"));
  await scenario.formed();
  expect((await scenario.up({ spec: only("ab") })).report?.outcome).toBe("done");
  return scenario;
}

describe("the host of a member that was removed earlier", () => {
  it("is cleaned up too, and data that was moved aside there is reported", async () => {
    const scenario = await shrunk();
    const { files } = scenario.world.machine("c");
    expect(files.names("/opt/etcd")).not.toEqual([]);
    const destroyed = await scenario.destroy({ spec: only("ab") });
    expect([destroyed.report?.outcome, problemsOf(destroyed)]).toEqual(["done", [["E_KEPT", "c@10.64.3.9", "warn"]]]);
    expect([files.names("/opt/etcd"), files.names("/var/lib/quorate")]).toEqual([[], []]);
  });

  it("is cleaned up even if the records still have it as a member", async () => {
    const scenario = await shrunk();
    await scenario.world.operator.ledger.recordKnownMembers(only("abc").members);
    expect((await scenario.destroy({ spec: only("ab") })).report?.outcome).toBe("done");
    expect(scenario.world.machine("c").files.names("/opt/etcd")).toEqual([]);
  });

  it("is not changed when another cluster uses it now", async () => {
    const scenario = await shrunk();
    const machine = scenario.world.machine("c");
    const file = { mode: "0600", owner: "etcd", group: "etcd" };
    const log = "/var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal";
    machine.files.makeParents(log);
    machine.files.write(log, JSON.stringify({ clusterId: "c0ffee", memberId: "f00d", voters: [] }), file);
    machine.files.write("/etc/systemd/system/etcd.service", "ExecStart=/opt/etcd/etcd-v3.5.30/etcd", file);
    // The other cluster has the same name, and therefore the same folders.
    const own = ["/etc/etcd/certificates/tutorial/live/peer-key.pem", "/var/lib/quorate/tutorial/member.json"];
    for (const path of own) {
      machine.files.makeParents(path);
      machine.files.write(path, JSON.stringify({ clusterId: "c0ffee" }), file);
    }
    const destroyed = await scenario.destroy({ spec: only("ab") });
    expect(destroyed.report?.outcome).toBe("done");
    expect(own.map((path) => machine.files.text(path))).not.toContain(undefined);
    expect([machine.files.text(log), machine.files.text("/etc/systemd/system/etcd.service")]).not.toContain(undefined);
    expect(machine.files.names("/opt/etcd")).toContain("etcd-v3.5.30");
  });

  it("must be named with --remove when it will not return", async () => {
    const scenario = await shrunk();
    scenario.world.machine("c").powerOff();
    const partly = await scenario.destroy({ spec: only("ab") });
    expect([partly.report?.outcome, problemsOf(partly)]).toEqual([
      "degraded",
      [["E_HOST_UNREACHABLE", "c@10.64.3.9", "degraded"]],
    ]);
    const typo = await scenario.destroy({ spec: only("ab"), remove: ["d"] });
    expect(problemsOf(typo).map(([code]) => code)).toEqual(["E_USAGE"]);
    const last = await scenario.destroy({ spec: only("ab"), remove: ["c@10.64.3.9"] });
    expect(problemsOf(last)).toEqual([["E_HOST_UNREACHABLE", "c@10.64.3.9", "warn"]]);
    expect(last.plan && nothingToDo(last.plan)).toBe(
      "Nothing to do: nothing of tutorial is left, except for the problems above.",
    );
  });
});

it.each<[string, Partial<PathsSpec>, string]>([
  ["certificates", { certificates: "/srv/tls" }, "/etc/etcd/certificates"],
  ["binaries", { binaries: "/srv/bin" }, "/opt/etcd"],
])("destroy removes files from the previous folder after paths.%s was changed", async (_, paths, before) => {
  for (const isApplied of [false, true]) {
    const scenario = new Scenario(sampleSpec());
    await scenario.formed();
    if (isApplied) expect((await scenario.up({ spec: at(paths) })).report?.outcome).toBe("done");
    expect((await scenario.destroy({ spec: at(paths) })).report?.outcome).toBe("done");
    expect(scenario.world.machines.map(({ files }) => files.names(before))).toEqual([[], [], []]);
  }
});

it("up, stop and destroy refuse another name for the unit while the old unit exists", async () => {
  const scenario = new Scenario(sampleSpec());
  await scenario.formed();
  const spec = at({ unit: "/etc/systemd/system/other.service" });
  for (const run of ["up", "stop", "destroy"] as const) {
    const { plan } = await scenario[run]({ spec });
    const refusals = plan?.problems.filter(({ severity }) => severity === "refuse");
    expect(refusals?.map(({ code }) => code)).toEqual(Array(3).fill("E_UNIT_ELSEWHERE"));
  }
});

it("the next run cleans up a host that failed during its cleanup", async () => {
  const scenario = new Scenario(only("abc"));
  await scenario.formed();
  const machine = scenario.world.machine("c");
  machine.beforeAction = (action) => {
    if (action.do === "remove" && action.path.includes("certificates")) machine.powerOff();
  };
  expect((await scenario.up({ spec: only("ab") })).report?.outcome).toBe("failed");
  machine.beforeAction = undefined;
  machine.powerOn();
  const { plan, report } = await scenario.up({ spec: only("ab") });
  expect(plan?.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind))).toEqual(["retire-member"]);
  expect([report?.outcome, machine.files.names("/etc/etcd/certificates")]).toEqual(["done", []]);
});

it("drop-ins of an adopted unit are restored when the cluster is destroyed or the member is removed", async () => {
  const dropIn = "/etc/systemd/system/etcd.service.d/limits.conf";
  const file = { mode: "0644", owner: "root", group: "root" };
  const adopted = { process: "p", unit: "u", config: "c", dropIns: [dropIn] };
  for (const removed of ["cluster", "member"]) {
    const scenario = new Scenario(only("abc"));
    await scenario.formed();
    const { files } = scenario.world.machine("c");
    const marker = "/var/lib/quorate/tutorial/member.json";
    files.write(marker, JSON.stringify({ ...(JSON.parse(files.text(marker) ?? "") as object), adopted }), file);
    files.makeParents(dropIn);
    files.write(`${dropIn}.before-quorate`, "[Service]", file);
    const { report } = await (removed === "cluster" ? scenario.destroy() : scenario.up({ spec: only("ab") }));
    expect([report?.outcome, files.text(dropIn)]).toEqual(["done", "[Service]"]);
    expect(files.names("/etc/systemd/system/etcd.service.d")).toEqual(["limits.conf"]);
  }
});
