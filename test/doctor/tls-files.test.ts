/** doctor and status name a file for TLS that is gone from a host, and their advice brings it back. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { gatherEvidence } from "../../src/engine/diagnosis/evidence/gather.ts";
import { evidenceOf } from "../../src/engine/diagnosis/evidence/of-observation.ts";
import { causesIn } from "../../src/engine/diagnosis/verdict/causes.ts";
import { trustRoot } from "../../src/engine/observe/question.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

async function running(spec = sampleSpec()): Promise<FakeWorld> {
  const world = new FakeWorld(spec);
  world.operator.authority.revoke();
  await attempt(world);
  return world;
}

const pathOf = (world: FakeWorld, file: string): string => join(trustRoot(world.spec, world.machine("b").member), file);

const evidenceIn = async (world: FakeWorld, spec = world.spec): Promise<ClusterEvidence> =>
  evidenceOf(await gatherEvidence(spec, world.session(world.operator, spec)));

const ofSet = ["server.pem", "server-key.pem", "peer.pem", "peer-key.pem", "ca.pem"].map((name) => `live/${name}`);

it.each([...ofSet, "live", "revoked.crl"])("a missing %s is named, and up installs it again", async (file) => {
  const world = await running();
  const path = pathOf(world, file);
  world.machine("b").files.remove(path);
  expect(diagnose(await evidenceIn(world)).findings).toMatchObject([
    { id: "tls-file-unusable", what: `on b, ${path} is missing`, commands: [["quorate", "up"]] },
  ]);
  expect((await attempt(world)).report?.outcome).toBe("done");
  expect(world.machine("b").files.stat(path)).toBeDefined();
  expect(diagnose(await evidenceIn(world)).findings).toEqual([]);
});

it.each([
  ["live/peer-key.pem", "", "empty"],
  ["live/server.pem", "", "empty"],
  ["live/server.pem", "-----BEGIN CERTIFICATE-----\nMIIB", "damaged"],
])("%s with the text %j is %s", async (file, text, fault) => {
  const world = await running();
  const path = pathOf(world, file);
  world.machine("b").files.write(path, text, { mode: "0600", owner: "etcd", group: "etcd" });
  expect(diagnose(await evidenceIn(world)).findings).toMatchObject([{ what: `on b, ${path} is ${fault}` }]);
});

it("is the cause for doctor and status when the member runs and does not answer", async () => {
  const world = await running();
  world.machine("b").files.remove(pathOf(world, "live/server.pem"));
  const seen = await evidenceIn(world);
  const api = { state: "silent", url: "https://b:2379", kind: "tls", why: "tlsv1 alert internal error" } as const;
  const evidence = { ...seen, members: seen.members.map((one) => (one.name === "b" ? { ...one, api } : one)) };
  const cause = { id: "tls-file-unusable", members: ["b"], commands: [["quorate", "up"]] };
  expect(diagnose(evidence)).toMatchObject({ state: "findings", findings: [{ ...cause, impact: "member" }] });
  expect(causesIn(evidence)).toMatchObject([cause]);
});

it("files that only the edited cluster file asks for are not missing", async () => {
  const world = await running(sampleSpec({ tls: false }));
  const { findings } = diagnose(await evidenceIn(world, sampleSpec()));
  expect(findings.map(({ id }) => id)).not.toContain("tls-file-unusable");
});
