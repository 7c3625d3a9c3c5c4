/** The etcd for a proof, on a system for which no source has programs. */
import { chmodSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { etcdForProof } from "../../src/adapters/release/for-proof.js";
import { testFolder } from "../backup/stores.js";

beforeEach(() => void vi.spyOn(process, "platform", "get").mockReturnValue("darwin"));
afterEach(() => void vi.restoreAllMocks());

/** @returns a folder with programs that print their versions */
function installed(version: string, tool = "etcdutl", ofTool = version): string {
  const folder = join(testFolder(), "bin");
  mkdirSync(folder);
  for (const [name, printed] of Object.entries({ etcd: version, [tool]: ofTool })) {
    writeFileSync(join(folder, name), `#!/bin/sh\necho "${name} version: ${printed}"\n`);
    chmodSync(join(folder, name), 0o755);
  }
  return folder;
}

test.each([
  ["the same version before an earlier folder", "3.5.21", "3.5.21"],
  ["another patch of the line", "3.5.9", "3.5.30"],
  ["any patch for a bare line", "3.4", "3.4.23"],
  ["any version for a file that names none", "unnamed", "3.6.4"],
  ["a later line for one that has ended", "3.1.6", "3.5.30"],
])("PATH gives %s", async (_, wanted, version) => {
  const folders = [installed("3.6.4"), installed("3.5.30"), installed("3.5.21"), installed("3.4.23", "etcdctl")];
  expect(await etcdForProof(undefined, wanted, { PATH: folders.join(":") })).toMatchObject({ version });
});

test("neither another line nor an etcd without its own tool is used", async () => {
  const folders = [installed("3.6.4"), installed("3.5.21", "etcdctl", "3.4.23")];
  await expect(etcdForProof(undefined, "3.5.21", { PATH: folders.join(":") })).rejects.toMatchObject({
    code: "E_RELEASE_NOT_FOUND",
    message: expect.stringContaining("no etcd 3.5 is on PATH"),
  });
});
