/** Installs the programs that single test files ask for (test/support/programs.ts), or names the files without them. */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fetchLists, install, isDebian, isHere, missingPackages } from "./apt.mjs";
import { project } from "./ready.mjs";
import { hasClients, installClients } from "./test-clients.mjs";
import { hasOldEtcd, installOldEtcd } from "./test-old-etcd.mjs";
import { buildS3Server, s3Server } from "./test-s3.mjs";

const programs = JSON.parse(readFileSync(join(project, "test", "support", "programs.json"), "utf8"));

/** The tests of earlier releases build them from the history. */
const isShallow = () =>
  spawnSync("git", ["rev-parse", "--is-shallow-repository"], { cwd: project, encoding: "utf8" }).stdout !== "false\n";

/** Installs the missing programs, as root on Debian. Only a full run has the time to build the S3 server. */
export function installPrograms() {
  const packages = missingPackages(programs);
  if (packages.length > 0 && isDebian() && process.getuid() === 0 && fetchLists()) install(packages);
  installClients();
  installOldEtcd();
  if (process.env.QUORATE_SAMPLE === "all") buildS3Server();
}

/**
 * @param has whether this machine has a program
 * @returns {{ file: string, command: string }[]} the test files of a tier that ask for a program which is missing
 */
export function filesLacking(tier, has = isHere) {
  return readdirSync(join(project, "test"), { recursive: true })
    .filter((path) => path.endsWith(".test.ts") && (/\.(e2e|lab)\.test\.ts$/.exec(path)?.[1] ?? "unit") === tier)
    .sort((a, b) => a.localeCompare(b))
    .flatMap((path) => {
      const [file, text] = [`test/${path}`, readFileSync(join(project, "test", path), "utf8")];
      if (text.includes("startS3Server()") && !existsSync(s3Server)) return [{ file, command: "npm run build:s3" }];
      if (text.includes("buildReleases()") && isShallow()) return [{ file, command: "git fetch --unshallow" }];
      if (text.includes("needClients()") && !hasClients()) return [{ file, command: "node scripts/test-clients.mjs" }];
      if (text.includes("needOldEtcd()") && !hasOldEtcd()) return [{ file, command: "node scripts/test-old-etcd.mjs" }];
      const asked = text.matchAll(/\bneedProgram\("([\w-]+)"\)/g);
      const packages = [...new Set([...asked].flatMap(([, name]) => (has(name) ? [] : [programs[name]])))];
      return packages.length === 0 ? [] : [{ file, command: `apt-get install ${packages.join(" ")}` }];
    });
}
