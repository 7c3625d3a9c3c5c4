/**
 * Builds etcd with an installed Go. Go fetches etcd's modules through its configured module proxy and checks them
 * against its checksum database. By default this source is the last, because it takes minutes. Modules exist from etcd
 * 3.5 on.
 */
import { mkdir, mkdtemp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "../../../base/errors/errors.ts";
import { discard } from "../binaries.ts";
import { reach } from "../download.ts";
import { runTool, troubleOf } from "../tool.ts";
import { compareVersions, isExactVersion } from "../../../base/versions/versions.ts";
import type { Order, Source } from "./source.ts";

const modules = { etcd: "server", etcdctl: "etcdctl", etcdutl: "etcdutl" } as const;
const listTimeoutMs = 15_000;
const buildTimeoutMs = 30 * 60_000;

export function buildSource(environment: NodeJS.ProcessEnv): Source {
  return {
    name: "build",
    async offers() {
      const argv = ["list", "-m", "-versions", "go.etcd.io/etcd/server/v3"];
      const listed = await go(argv, "/", await settingsOf(environment), listTimeoutMs);
      return listed
        .trim()
        .split(" ")
        .slice(1)
        .map((version) => version.replace(/^v/, ""))
        .filter(isExactVersion);
    },
    obtain: (order) => obtain(order, environment),
  };
}

async function obtain({ version, arch, into, progress }: Order, environment: NodeJS.ProcessEnv): Promise<string> {
  if (compareVersions(version, "3.5.0") < 0) {
    throw new QuorateError("E_RELEASE_UNREACHABLE", "etcd can be built from its modules from 3.5 on", {
      found: version,
    });
  }
  const folder = await mkdtemp(join(into, "build-"));
  const setting = { ...(await settingsOf(environment)), CGO_ENABLED: "0", GOOS: "linux", GOARCH: arch };
  try {
    progress(0, undefined, `fetching the modules of etcd ${version}`);
    await writeFile(join(folder, "go.mod"), moduleFor(version));
    await mkdir(join(folder, "out"));
    const paths = Object.values(modules).map((name) => `go.etcd.io/etcd/${name}/v3@v${version}`);
    await go(["get", ...paths], folder, setting, buildTimeoutMs);
    for (const [binary, name] of Object.entries(modules)) {
      progress(0, undefined, `building ${binary} ${version} for ${arch}; this takes minutes`);
      const argv = ["build", "-trimpath", "-ldflags", "-s -w", "-o", join(into, binary), `go.etcd.io/etcd/${name}/v3`];
      await go(argv, folder, setting, buildTimeoutMs);
    }
  } finally {
    await discard(folder);
  }
  return `build: go.etcd.io/etcd v${version}, by the Go of this machine`;
}

/** When the module proxy is unreachable, Go may use only its own module cache. Otherwise it would retry for minutes. */
async function settingsOf(environment: NodeJS.ProcessEnv): Promise<NodeJS.ProcessEnv> {
  const settings = { ...environment, GOFLAGS: `${environment["GOFLAGS"] ?? ""} -mod=mod`.trim() };
  const first = (await go(["env", "GOPROXY"], "/", settings, listTimeoutMs)).trim().split(/[,|]/)[0] ?? "";
  const proxied = ["HTTPS_PROXY", "https_proxy"].some((name) => environment[name] !== undefined);
  if (proxied || !/^https?:/.test(first)) return settings;
  return reach(first).then(
    () => settings,
    () => ({ ...settings, GOPROXY: "off" }),
  );
}

async function go(
  argv: readonly string[],
  cwd: string,
  environment: NodeJS.ProcessEnv,
  timeoutMs: number,
): Promise<string> {
  const result = await runTool("go", argv, { cwd, environment, timeoutMs });
  if (result.code === 0) return result.stdout;
  const closed = environment["GOPROXY"] === "off" ? "the module proxy cannot be reached; " : "";
  throw new QuorateError("E_RELEASE_UNREACHABLE", `${closed}${troubleOf("go", result)}`, { where: "go" });
}

function moduleFor(version: string): string {
  const requires = Object.values(modules).map((name) => `\tgo.etcd.io/etcd/${name}/v3 v${version}`);
  return `module quorate.invalid/etcd\n\ngo 1.21\n\nrequire (\n${requires.join("\n")}\n)\n`;
}
