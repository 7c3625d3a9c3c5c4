/** Programs of the tests that are written in Go. They are kept in the cache under the digest of their source. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { testCache } from "../../scripts/test-cache.mjs";

/** Builds the module in the directory `source` once. @returns the program's path, which ends with `name` */
export function builtFromGo(source: string, name: string): string {
  const texts = readdirSync(source).map((file) => readFileSync(join(source, file), "utf8"));
  const digest = createHash("sha256").update(texts.join()).digest("hex").slice(0, 12);
  const program = join(testCache, `${basename(source)}-${digest}`, name);
  if (existsSync(program)) return program;
  mkdirSync(dirname(program), { recursive: true });
  const building = `${program}.${process.pid}`;
  const env = { ...process.env, CGO_ENABLED: "0" };
  execFileSync("go", ["build", "-buildvcs=false", "-o", building], { cwd: source, env, stdio: "inherit" });
  renameSync(building, program);
  return program;
}
