/**
 * doctor and the clients that a cluster file lists, on the fake world.
 * @module-tag slow
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { inWorkFolder } from "../../src/base/files/work-folder.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { evidenceOf } from "../../src/engine/diagnosis/evidence/of-observation.ts";
import { withoutSecrets } from "../../src/engine/diagnosis/evidence/without-secrets.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";
import { judgeCluster } from "../../src/engine/diagnosis/verdict/judge-cluster.ts";
import { observeAnswers } from "../../src/engine/diagnosis/verdict/observe-answers.ts";
import { observe } from "../../src/engine/observe/observe.ts";
import { doctorWithoutCluster } from "../../src/jobs/doctor/doctor.ts";
import { bundleText } from "../../src/jobs/doctor/bundle.ts";
import { withListedClients } from "../../src/jobs/doctor/examine-clients.ts";
import { ClientsWorld } from "../fake/clients/clients-world.ts";
import { only } from "../scenarios/changes.ts";

const running = (): Promise<ClientsWorld> =>
  ClientsWorld.running(only("abc", { tls: true }), "{ kubeadm: { hosts: [cp1, cp2] } }");

const moved = only("abd", { tls: true });

async function examine(
  fake: ClientsWorld,
  members: Spec,
  options?: Parameters<typeof withListedClients>[2],
): Promise<ClusterEvidence> {
  const spec = { ...members, clients: fake.spec.clients };
  const site = { spec, world: fake.session(undefined, spec) };
  const answers = await observeAnswers(site.spec, site.world, await observe(site.spec, site.world, []));
  return withoutSecrets(
    await withListedClients(Promise.resolve(evidenceOf(answers, judgeCluster(answers))), site, options),
  );
}

/** cp2 has only the endpoint of a member that was moved away without it. */
async function withCutOffClient(): Promise<ClientsWorld> {
  const world = await running();
  const [, , ofC] = world.spec.members.map(({ client }) => client.url);
  expect((await world.change(moved)).report?.outcome).toBe("done");
  world.on("cp2").install((flags) => flags.map((flag) => flag.replace(/(--etcd-servers=).*/, `$1${ofC}`)));
  await world.settle();
  return world;
}

test("clients that are served add nothing", async () => {
  const world = await running();
  expect(diagnose(await examine(world, world.spec))).toMatchObject({ state: "healthy", findings: [], notes: [] });
});

test("a client that is cut off is a finding, also in a bundle, and `up` ends it", async () => {
  const world = await withCutOffClient();
  const evidence = await examine(world, moved);
  const diagnosis = diagnose(evidence);
  expect(diagnosis).toMatchObject({
    state: "findings",
    summary: "etcd serves, but kubeadm on cp2 is cut off",
    findings: [{ id: "client-cut-off", members: [], commands: [["quorate", "up"]] }],
  });
  expect(repairFor(diagnosis, evidence)).toMatchObject({ kind: "none", reason: "person" });
  expect(JSON.stringify(evidence)).not.toContain("CANARY");
  await inWorkFolder(async (folder) => {
    await writeFile(join(folder, "bundle"), bundleText(evidence));
    expect((await doctorWithoutCluster({ from: join(folder, "bundle") })).diagnosis.findings).toEqual(
      diagnosis.findings,
    );
  });
  await world.change(moved);
  expect(diagnose(await examine(world, moved)).state).toBe("healthy");
});

test("a client neither comes before a member that is down, nor holds up its repair", async () => {
  const world = await withCutOffClient();
  world.machine("b").supervisor.stop();
  world.etcd.settle();
  const evidence = await examine(world, moved);
  const diagnosis = diagnose(evidence);
  expect(diagnosis.findings.map(({ id }) => id)).toEqual(["not-running", "client-cut-off"]);
  expect(repairFor(diagnosis, evidence)).toMatchObject({ kind: "start", members: ["b"] });
  expect((await examine(world, moved, { isForRepair: true })).listedClients).toBeUndefined();
});

test("a client's host that never answers is named as not seen, and is no fault of etcd", async () => {
  const world = await running();
  world.on("cp2").perform = () => new Promise(() => undefined);
  const { state, notSeen } = diagnose(await examine(world, world.spec, { deadlineMs: 1_000 }));
  expect(state).toBe("healthy");
  expect(notSeen).toContainEqual(expect.objectContaining({ of: "kubeadm on cp2", state: "failed" }));
});
