/** The built command, started as a shell starts it. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, expect, it } from "vitest";
import { testCache } from "../../scripts/test-cache.mjs";
import { LocalOperator } from "./quorate.ts";

const main = fileURLToPath(new URL("../../dist/cli/main.js", import.meta.url));
const env = { PATH: `${join(process.execPath, "..")}:/usr/bin:/bin`, QUORATE_FIND: "off" };

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate launcher "));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

it("starts with the node on the PATH", () => {
  expect(readFileSync(main, "utf8")).toMatch(/^#!\/usr\/bin\/env node\n/);
});

it("works through a symbolic link in a folder with a space in its name", () => {
  const link = join(folder, "quorate");
  symlinkSync(main, link);
  const { version } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8")) as {
    version: string;
  };
  expect(execFileSync(link, ["--version"], { env, encoding: "utf8" })).toBe(`${version}\n`);
});

it("finds the files of its package", () => {
  expect(execFileSync(main, ["explain", "E_USAGE"], { cwd: folder, env, encoding: "utf8" })).toMatch(
    /^E_USAGE: .*\n\n\S/,
  );
});

it("lets Node cache the code that every command needs", () => {
  const cache = mkdtempSync(join(testCache, "cache-"));
  try {
    const run = (): string =>
      spawnSync(main, ["--version"], {
        env: { ...env, QUORATE_CACHE: cache, NODE_DEBUG_NATIVE: "COMPILE_CACHE" },
        encoding: "utf8",
      }).stderr;
    run();
    expect(run()).toMatch(/code\/start-\S+ was accepted/);
  } finally {
    rmSync(cache, { recursive: true });
  }
});

it("loads nothing of a cluster to explain a code", () => {
  const listing = `data:text/javascript,import m from "node:module";
    process.on("exit", () => console.error(Object.keys(m._cache).join(" ")))`;
  const { stderr } = spawnSync(process.execPath, ["--import", listing, main, "explain", "E_USAGE"], {
    env,
    encoding: "utf8",
  });
  expect(stderr).toContain("/code/start-");
  expect(stderr).not.toContain("/code/cluster-");
});

it("needs no module beside its bundle, as in the executable, also for a text that is not ASCII", () => {
  for (const part of ["dist/cli", "package.json"])
    cpSync(new URL(`../../${part}`, import.meta.url), join(folder, part), { recursive: true });
  const words = [join(folder, "dist", "cli", "main.js"), "health", "--file", "設定.yaml"];
  const { stderr } = spawnSync(process.execPath, words, { cwd: folder, env, encoding: "utf8" });
  expect(stderr).toMatch(/E_NO_FILE/);
  expect(stderr).toContain("設定.yaml");
});

it.each([
  ["NODE_USE_SYSTEM_CA", "1"],
  ["NODE_EXTRA_CA_CERTS", "/etc/ssl/certs/ca-certificates.crt"],
  ["NODE_OPTIONS", "--use-openssl-ca"],
])("runs `health` with %s=%s", (name, value) => {
  const { status, stderr } = spawnSync(main, ["health"], {
    cwd: folder,
    env: { ...env, [name]: value },
    encoding: "utf8",
  });
  expect(stderr).toContain("E_NO_FILE");
  expect(status).toBe(1);
});

it("exits with 0 and prints no error when the reader closes the pipe early", () => {
  const command = `{ '${main}' explain E_USAGE; echo "exit $?" >&2; } | head -n 0`;
  const { stderr } = spawnSync("/bin/sh", ["-c", command], { cwd: folder, env, encoding: "utf8" });
  expect(stderr).toBe("exit 0\n");
});

it("completes a change, and reports its exit code, when the reader closes the pipe early", async () => {
  const operator = new LocalOperator();
  try {
    await operator.init();
    const command = `{ '${operator.main}' up --yes; echo "exit $?" >&2; } | head -n 1`;
    const { stderr } = spawnSync("/bin/sh", ["-c", command], {
      cwd: operator.folder,
      env: operator.env,
      encoding: "utf8",
    });
    expect(stderr).toContain("exit 0");
    expect((await operator.quorate("plan")).code).toBe(0);
  } finally {
    await operator.leave();
  }
});

it("names a Node that is too old, and prints no stack trace", () => {
  const asOld = 'data:text/javascript,Object.defineProperty(process.versions, "node", { value: "24.12.0" })';
  const { status, stderr } = spawnSync(process.execPath, ["--import", asOld, main, "status"], {
    env,
    encoding: "utf8",
  });
  expect(status).toBe(1);
  expect(stderr).toMatch(/^quorate needs Node 26, but was started by Node 24\.12\.0\.\nInstall Node 26.*\n$/);
});
