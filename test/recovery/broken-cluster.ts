/** A local cluster whose members a test can kill. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { readSpecFile } from "../../src/cluster-file/load.ts";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import { loadSpec, openWorld } from "../../src/index.ts";
import { DatabaseCluster } from "../maintenance/database-cluster.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { until } from "../support/until.ts";
import { diagnosisIn, type PrintedDiagnosis } from "./output.ts";

export const recover = ["recover", "--yes", "--name", "trial", "--bump-revision", "100"];

export class BrokenCluster extends DatabaseCluster {
  /** Ends these members with SIGKILL. */
  async kill(...names: readonly string[]): Promise<void> {
    const { spec } = await readSpecFile("cluster.yaml", { cwd: this.folder, env: {} });
    const pids = names.map((name) =>
      Number.parseInt(readFileSync(join(memberNamed(spec, name).paths.state, "etcd.pid"), "utf8"), 10),
    );
    for (const pid of pids) process.kill(pid, "SIGKILL");
    await until(() => pids.every(hasEnded));
  }

  /** Repeats a command of etcdctl at one member until it works. */
  async etcdctlAt(name: string, ...args: readonly string[]): Promise<string> {
    const stdout = await this.etcdctlVariables();
    const spec = await loadSpec(join(this.folder, "cluster.yaml"));
    const script = `${stdout}\nETCDCTL_ENDPOINTS=${memberNamed(spec, name).client.url} exec "$0" "$@"`;
    const argv = ["-c", script, join(etcdFolder(this.version), "etcdctl"), "--command-timeout=2s", ...args];
    let printed = "";
    await until(() => {
      try {
        printed = execFileSync("sh", argv, { encoding: "utf8", stdio: "pipe" });
        return true;
      } catch {
        return false;
      }
    });
    return printed;
  }

  /** As a host's supervisor would after a boot, without any check. */
  async boot(...names: readonly string[]): Promise<void> {
    process.env["QUORATE_CACHE"] = this.env.QUORATE_CACHE;
    const spec = await loadSpec(join(this.folder, "cluster.yaml"));
    const world = await openWorld(spec);
    for (const name of names) await world.host(name).act([{ do: "start", unit: memberNamed(spec, name).unit }]);
    await world.close();
  }

  async diagnosis(...args: readonly string[]): Promise<PrintedDiagnosis> {
    return diagnosisIn((await this.quorate("recover", "--dry-run", "--json", ...args)).stdout);
  }

  /** All keys with their values, revisions and versions, by etcdctl. */
  async content(): Promise<unknown> {
    return (JSON.parse(await this.etcdctl("get", "", "--prefix", "-w", "json")) as { kvs: unknown }).kvs;
  }
}

function hasEnded(pid: number): boolean {
  try {
    return readFileSync(`/proc/${pid}/cmdline`).length === 0;
  } catch {
    return true;
  }
}
