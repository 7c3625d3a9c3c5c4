/**
 * Installs two real clients of etcd for the tests of recoveries: kube-apiserver from conda-forge, and Patroni from PyPI.
 * They are kept in the user's cache folder, where every checkout finds them.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const kubernetes = "1.34.3";
const patroni = "4.1.0";
const cache = process.env.XDG_CACHE_HOME || join(homedir(), ".cache");
const folder = join(cache, "quorate-tests", `kubernetes-${kubernetes}-patroni-${patroni}`);
const done = join(folder, "installed");

export const clients = {
  apiServer: join(folder, "bin", "kube-apiserver"),
  python: join(folder, "bin", "python"),
};

export const hasClients = () => existsSync(done);

/** Returns why the programs cannot be had, or nothing if they are there. */
export function installClients() {
  if (hasClients()) return undefined;
  if (spawnSync("micromamba", ["--version"]).status !== 0) return "micromamba is not installed";
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, ".."), { recursive: true });
  const packages = [`kubernetes-server=${kubernetes}`, "python=3.12", "pip"];
  const commands = [
    ["micromamba", "create", "--yes", "--quiet", "--prefix", folder, "--channel", "conda-forge", ...packages],
    [clients.python, "-m", "pip", "install", "--quiet", `patroni[etcd3,psycopg2-binary]==${patroni}`],
  ];
  for (const [program, ...words] of commands) {
    if (spawnSync(program, words, { stdio: "inherit", timeout: 900_000 }).status !== 0) return `${program} failed`;
  }
  writeFileSync(done, "");
  return undefined;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const reason = installClients();
  console.log(reason === undefined ? folder : `the clients were not installed: ${reason}`);
  process.exitCode = reason === undefined ? 0 : 1;
}
