/** A client that `--drop-old-ca` has left with a certificate of a CA that no member trusts. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { makeNextCa } from "../../src/adapters/pki/next-ca.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { loadSpec } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { collectCertificates } from "../../src/jobs/certs/collect-certificates.ts";
import { revoke } from "../../src/jobs/certs/revoke.ts";
import { openWorld } from "../../src/world/open.ts";
import { needsAttention, type Certificates } from "../../src/jobs/certs/certificate-rows.ts";
import { freePorts } from "../support/free-ports.ts";
import { testFolder } from "./test-folder.ts";

/** The records after a finished rotation, in which the client `gone` got no new certificate. */
async function rotated(): Promise<Spec> {
  const [client, peer] = await freePorts(2);
  const file = join(testFolder(), "cluster.yaml");
  const member = `  m0: { client: { port: ${client} }, peer: { port: ${peer} } }`;
  writeFileSync(file, `name: trial\nhosts: local\nallow-single: true\nmembers:\n${member}\n`);
  const spec = await loadSpec(file);
  await openAuthority(spec).client();
  await issueClient(spec, "gone");
  await makeNextCa(spec);
  await openAuthority(spec).adoptCa();
  await openAuthority(spec).forgetCas();
  return spec;
}

test("the next rotation waits only for clients that the members accept", async () => {
  const spec = await rotated();
  await issueClient(spec, "app");
  await makeNextCa(spec);
  expect((await openAuthority(spec).trustAnchors()).waiting).toEqual(["app"]);
});

test("a certificate that is issued before the new CA signs is known to be of the old one", async () => {
  const spec = await rotated();
  const isOld = async (): Promise<boolean> => (await issueClient(spec, "app")).isOfOldCa === true;
  expect(await isOld()).toBe(false);
  await makeNextCa(spec);
  expect(await isOld()).toBe(true);
  await openAuthority(spec).adoptCa();
  expect(await isOld()).toBe(false);
});

test("the list says what to do about its certificate, until that is revoked", async () => {
  const spec = await rotated();
  const world = await openWorld(spec);
  const faultsIn = ({ rows }: Certificates): string[] => rows.filter(needsAttention).map(({ use }) => use);
  const remarksIn = ({ remarks }: Certificates): string[] => remarks.filter((one) => one.startsWith("client gone"));
  try {
    const before = await collectCertificates(spec, world);
    expect([faultsIn(before), remarksIn(before)]).toEqual([["client gone"], [expect.stringContaining("revoke")]]);
    await revoke(spec, world, "gone");
    const after = await collectCertificates(spec, world);
    expect([faultsIn(after), remarksIn(after)]).toEqual([[], []]);
    const row = after.rows.find(({ use }) => use === "client gone")!;
    expect(needsAttention({ ...row, places: [...row.places, "on m0"] })).toBe(true);
  } finally {
    await world.close();
  }
});
