/** Files and folders of the authority are private from the moment of their creation, under any umask. */
import { lstatSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, onTestFinished, test } from "vitest";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { replaceFileFunctions } from "../support/replaced-files.ts";
import { exampleSpec } from "./example-spec.ts";
import { testFolder } from "./test-folder.ts";

/** The mode of each path right after it was made, in octal. */
const modes = new Map<string, string>();
const recordMode = (path: unknown): void =>
  void modes.set(String(path), (lstatSync(String(path)).mode & 0o777).toString(8));

replaceFileFunctions((real) => {
  return {
    open: async (...args: Parameters<typeof real.open>) => {
      const file = await real.open(...args);
      if (args[1] !== "r") recordMode(args[0]);
      return file;
    },
    mkdir: async (...args: Parameters<typeof real.mkdir>) => {
      const made = await real.mkdir(...args);
      recordMode(args[0]);
      return made;
    },
  };
});

afterEach(() => {
  modes.clear();
});

test.each([0o000, 0o022, 0o077])("creates private files and folders under umask %o", async (mask) => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  const before = process.umask(mask);
  onTestFinished(() => void process.umask(before));
  await openAuthority(spec).issue("kube-node1");
  await openAuthority(spec).client();
  await issueClient(spec, "more", { out: join(folder, "out") });
  expect(modes.size).toBeGreaterThan(15);
  // It has only names, and git must read it also where quorate has run with sudo.
  expect(modes.delete(join(folder, "out", ".gitignore"))).toBe(true);
  for (const [path, mode] of modes) {
    expect([path, mode]).toEqual([path, /\.pem(\.[0-9a-f]+)?$/.test(path) ? "600" : "700"]);
  }
  for (const entry of readdirSync(join(folder, "pki"), { recursive: true, withFileTypes: true })) {
    if (!entry.isSymbolicLink()) expect(statSync(join(entry.parentPath, entry.name)).mode & 0o077).toBe(0);
  }
});
