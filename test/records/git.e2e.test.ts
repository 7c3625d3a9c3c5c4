/**
 * The records of a running cluster in a directory that has the operator's files too, as git sees them.
 * @module-tag promise/git
 */
import { execFileSync } from "node:child_process";
import { appendFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { quorate } from "../cli/memory-terminal.ts";
import { TrustSite } from "../trust/site.ts";

let site: TrustSite;
afterEach(() => site.leave());

it("git takes nothing that a cluster's runs and backups have written", async () => {
  site = await TrustSite.of("3.5.30");
  const cwd = site.folder;
  const env = { PATH: process.env["PATH"] ?? "", GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_NOSYSTEM: "1" };
  const git = (...args: string[]): string => execFileSync("git", args, { cwd, env, encoding: "utf8" });
  git("init", "--quiet");
  appendFileSync(site.file, "state: ops\n");
  mkdirSync(join(cwd, "ops/bin"), { recursive: true });
  const own = ["ops/.gitignore", "ops/bin/deploy.sh"];
  for (const path of own) writeFileSync(join(cwd, path), "*.log\n");
  for (const line of ["up --yes", "certs issue app", "backup", "restore --yes"]) {
    const { code, out, err } = await quorate(line.split(" "), { cwd, env });
    expect(code, out + err).toBe(0);
  }
  git("add", "--all");
  expect(git("ls-files").trim().split("\n")).toEqual(["cluster.yaml", ...own]);
});
