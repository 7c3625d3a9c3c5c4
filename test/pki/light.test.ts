/**
 * A run that issues nothing must not spend time on loading the X.509 library.
 * @module-tag mocks
 * @module-tag slow
 */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { exampleSpec } from "./example-spec.ts";
import { testFolder } from "./test-folder.ts";

test("reads and checks certificates without loading the X.509 library", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  await openAuthority(spec).issue("kube-node1");
  await openAuthority(spec).client();
  const authority = (await withoutLibrary())(spec);
  expect(await authority.trusted()).toContain("BEGIN CERTIFICATE");
  const stored = await authority.stored("kube-node1");
  expect(await authority.storedClient()).toBeDefined();
  expect(await authority.client()).toBeDefined();
  expect((await authority.issue("kube-node1")).generation).toBe(stored?.generation);
  const live = join(folder, "pki", "members", "kube-node1", "live");
  const [ca, server, peer] = ["ca", "server", "peer"].map((name) => readFileSync(join(live, `${name}.pem`), "utf8"));
  expect(authority.judge("kube-node1", { ca: ca!, server: server!, peer: peer! }, Date.now()).state).toBe("ok");
  rmSync(live);
  await expect(authority.issue("kube-node1")).rejects.toThrow("the X.509 library was loaded");
});

/** @returns `openAuthority` of modules that cannot load the X.509 library */
async function withoutLibrary(): Promise<typeof openAuthority> {
  vi.doMock("../../src/adapters/pki/library.ts", () => ({
    x509: () => {
      throw new Error("the X.509 library was loaded");
    },
  }));
  onTestFinished(() => {
    vi.doUnmock("../../src/adapters/pki/library.ts");
    vi.resetModules();
  });
  vi.resetModules();
  return (await import("../../src/adapters/pki/open-authority.ts")).openAuthority;
}

test("returns no certificates for a cluster without TLS", async () => {
  const authority = openAuthority({ ...exampleSpec(testFolder()), tls: undefined });
  expect(await authority.client()).toBeUndefined();
  expect(await authority.trusted()).toBeUndefined();
  expect(await authority.stored("kube-node1")).toBeUndefined();
  expect(authority.judge("kube-node1", { ca: "", server: "", peer: "" }, 0).state).toBe("ok");
});
