/** Node's cache of compiled code is turned on only where nobody else can plant code. */
import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import module from "node:module";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { testCache } from "../../scripts/test-cache.mjs";
import { useCompileCache } from "../../src/cli/compile-cache.ts";

let home: string;
let root: string;
let enabled: unknown[];

beforeEach(() => {
  // Everybody can write the directory for temporary files.
  mkdirSync(testCache, { recursive: true, mode: 0o755 });
  home = mkdtempSync(join(testCache, "home-"));
  root = join(home, ".cache", "quorate");
  mkdirSync(root, { recursive: true, mode: 0o755 });
  enabled = [];
  vi.spyOn(module, "enableCompileCache").mockImplementation((folder) => ({ status: enabled.push(folder) }));
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(home, { recursive: true, force: true });
});

it("keeps the code in quorate's cache, in a directory that only the user can enter", () => {
  useCompileCache({ HOME: home });
  expect(enabled).toEqual([join(root, "node")]);
  expect(statSync(join(root, "node")).mode & 0o777).toBe(0o700);
});

it("makes no cache directory where there is none", () => {
  rmSync(join(home, ".cache"), { recursive: true });
  useCompileCache({ HOME: home });
  expect(enabled).toEqual([]);
  expect(existsSync(join(home, ".cache"))).toBe(false);
});

it.each<[string, () => void]>([
  ["the group can write the cache", () => chmodSync(root, 0o775)],
  ["everybody can write a directory above it, as /tmp", () => chmodSync(home, 0o1757)],
  [
    "a link is on the path",
    () => {
      rmSync(root, { recursive: true });
      symlinkSync(home, root);
    },
  ],
])("reads and writes nothing when %s", (_, harm) => {
  harm();
  useCompileCache({ HOME: home });
  expect(enabled).toEqual([]);
  expect(existsSync(join(root, "node"))).toBe(false);
});

it.each<[string, (path: string) => void]>([
  ["a file", (path) => writeFileSync(path, "")],
  [
    "a directory that others can enter",
    (path) => {
      mkdirSync(path);
      chmodSync(path, 0o755);
    },
  ],
])("goes on without the cache when %s is in its place", (_, put) => {
  put(join(root, "node"));
  useCompileCache({ HOME: home });
  expect(enabled).toEqual([]);
});
