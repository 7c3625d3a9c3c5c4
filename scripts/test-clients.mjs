/**
 * Installs real clients of etcd for tests: Kubernetes' control plane and kubectl from conda-forge, and Patroni from PyPI.
 * Docker Compose and CoreDNS, for the lab, come from conda-forge too. They are kept in the tests' cache.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { testCache } from "./test-cache.mjs";

const kubernetes = "1.34.3";
const patroni = "4.1.0";
/** Later versions may refuse the API of Debian 12's dockerd. */
const compose = "2.29";
const coreDns = "1.8.4";
const folder = join(testCache, `kubernetes-${kubernetes}-patroni-${patroni}`);
const kubectlFolder = join(testCache, `kubectl-${kubernetes}`);
const containersFolder = join(testCache, `compose-${compose}-coredns-${coreDns}`);

export const clients = {
  apiServer: join(folder, "bin", "kube-apiserver"),
  controllerManager: join(folder, "bin", "kube-controller-manager"),
  kubectl: join(kubectlFolder, "bin", "kubectl"),
  compose: join(containersFolder, "bin", "docker-compose"),
  coreDns: join(containersFolder, "bin", "coredns"),
  python: join(folder, "bin", "python"),
};

const create = ["micromamba", "create", "--yes", "--quiet", "--channel", "conda-forge", "--prefix"];
const commandsByFolder = {
  [folder]: [
    [...create, folder, `kubernetes-server=${kubernetes}`, "python=3.12", "pip"],
    [clients.python, "-m", "pip", "install", "--quiet", `patroni[etcd3,psycopg2-binary]==${patroni}`],
  ],
  [kubectlFolder]: [[...create, kubectlFolder, `kubernetes-client=${kubernetes}`]],
  [containersFolder]: [[...create, containersFolder, `docker-compose=${compose}`, `coredns=${coreDns}`]],
};

const isInstalled = (place) => existsSync(join(place, "installed"));

export const hasClients = () => Object.keys(commandsByFolder).every(isInstalled);

/** Returns why the programs cannot be had, or nothing if they are there. */
export function installClients() {
  if (hasClients()) return undefined;
  if (spawnSync("micromamba", ["--version"]).status !== 0) return "micromamba is not installed";
  for (const [place, commands] of Object.entries(commandsByFolder)) {
    if (isInstalled(place)) continue;
    rmSync(place, { recursive: true, force: true });
    mkdirSync(join(place, ".."), { recursive: true });
    for (const [program, ...words] of commands) {
      if (spawnSync(program, words, { stdio: "inherit", timeout: 900_000 }).status !== 0) return `${program} failed`;
    }
    writeFileSync(join(place, "installed"), "");
  }
  return undefined;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const reason = installClients();
  console.log(reason === undefined ? folder : `the clients were not installed: ${reason}`);
  process.exitCode = reason === undefined ? 0 : 1;
}
