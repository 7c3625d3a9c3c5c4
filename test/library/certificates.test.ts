/**
 * The library's functions for certificates, with a real CA in a temporary folder and stopped members.
 * @module-tag slow
 */
import { X509Certificate } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { makeNextCa } from "../../src/adapters/pki/next-ca.ts";
import { loadSpec } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { collectCertificates } from "../../src/jobs/certs/collect-certificates.ts";
import { revoke } from "../../src/jobs/certs/revoke.ts";
import { whileLocked } from "../../src/jobs/run/locking.ts";
import { openWorld } from "../../src/world/open.ts";
import type { World } from "../../src/world/world.ts";
import { freePorts } from "../support/free-ports.ts";

let folder: string;
let spec: Spec;
let world: World;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "quorate-library-"));
  const ports = await freePorts(6);
  const members = [0, 1, 2].map(
    (index) => `  m${index}: { client: { port: ${ports[index]} }, peer: { port: ${ports[index + 3]} } }\n`,
  );
  const file = join(folder, "cluster.yaml");
  writeFileSync(file, `name: trial\nhosts: local\nmembers:\n${members.join("")}tls: { revocation: true }\n`);
  spec = await loadSpec(file);
  world = await openWorld(spec);
});
afterEach(async () => {
  await world.close();
  rmSync(folder, { recursive: true, force: true });
});

it("issues, lists and revokes a client certificate, and creates the next CA", async () => {
  const { files } = await issueClient(spec, "backup", { days: 30, out: join(folder, "out") });
  expect(new X509Certificate(readFileSync(files.cert)).subject).toContain("CN=backup");
  const before = await collectCertificates(spec, world);
  expect(before.rows.map(({ use }) => use)).toContain("client backup");
  expect(before.remarks.length).toBeGreaterThan(0);
  const { added } = await revoke(spec, world, "backup", { reason: "superseded" });
  expect(added.map(({ name }) => name)).toEqual(["backup"]);
  const after = await collectCertificates(spec, world);
  expect(after.rows.find(({ use }) => use === "client backup")?.revoked?.reason).toBe("superseded");
  expect(await makeNextCa(spec)).toBe(true);
});

it("lists a replaced client certificate until it ends, also while its revocation is pending", async () => {
  const { cert } = await issueClient(spec, "app", { days: 2 });
  await issueClient(spec, "app");
  const { serialNumber } = new X509Certificate(cert);
  const listedAfter = async (days: number): Promise<string[]> => {
    const clock = { ...world.clock, now: () => Date.now() + days * 86_400_000 };
    const { rows } = await collectCertificates(spec, { ...world, clock });
    return rows.filter(({ serial }) => serial === serialNumber).map(({ use }) => use);
  };
  expect(await listedAfter(1)).toEqual(["client app (replaced)"]);
  expect(await listedAfter(3)).toEqual([]);
  expect((await revoke(spec, world, serialNumber)).added).toMatchObject([{ name: "app" }]);
  const { rows } = await collectCertificates(spec, world);
  expect(rows.filter(({ serial }) => serial === serialNumber)).toMatchObject([{ revoked: { pending: true } }]);
  expect(await listedAfter(3)).toEqual([]);
});

it("refuses to revoke while another run holds the lock", async () => {
  await issueClient(spec, "other", { out: join(folder, "other") });
  const other = await openWorld(spec);
  try {
    await whileLocked(spec, other, "another run", () =>
      expect(revoke(spec, world, "other")).rejects.toMatchObject({ code: "E_LOCKED" }),
    );
  } finally {
    await other.close();
  }
  expect((await revoke(spec, world, "other")).added).toHaveLength(1);
});
