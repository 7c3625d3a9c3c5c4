/** Takes the address of the page. When another `quorate serve` with the same state has it, waits for that one to end. */
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import type { Server } from "node:net";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { QuorateError } from "../../base/errors/errors.ts";
import { swapFile } from "../../base/files/durable-file.ts";
import { textNow } from "../../base/files/if-there.ts";
import { processRuns } from "../../base/files/process-runs.ts";
import type { Log } from "../monitor/monitor.ts";
import type { ServeConfig } from "./config.ts";

const retryMs = 1_000;

/** @throws QuorateError E_LISTEN; E_INTERRUPTED when the signal ends the wait */
export async function listen(server: Server, config: ServeConfig, log: Log, signal?: AbortSignal): Promise<void> {
  const file = join(config.listenerDir, "process");
  let reported: string | undefined;
  for (let unexplained = 0; signal?.aborted !== true; await pause(retryMs)) {
    const failure = await once(server.listen(config.port, config.host), "listening").then(
      () => undefined,
      (error: NodeJS.ErrnoException) => error,
    );
    if (failure === undefined) return swapFile(file, `${process.pid} ${await startOf(String(process.pid))}`);
    const [pid = "", start = ""] = textNow(file)?.split(" ") ?? [];
    const isTaken = failure.code === "EADDRINUSE";
    // The other process may be just starting or ending, so the address is tried once more before this fails.
    unexplained = start === (await startOf(pid)) ? 0 : unexplained + 1;
    if (!isTaken || unexplained > 1) {
      const why = isTaken ? "another program uses the port" : failure.code;
      throw new QuorateError("E_LISTEN", `cannot listen at ${config.url}: ${why}`, { cause: failure });
    }
    if (unexplained > 0 || reported === pid) continue;
    log({ level: "warn", message: `standing by: process ${pid} of this machine was first, and serves ${config.url}` });
    reported = pid;
  }
  throw new QuorateError("E_INTERRUPTED", "stopped while standing by");
}

/** The start time of a process, which tells it from a later one with the same ID: field 22 in proc_pid_stat(5). */
const startOf = (pid: string): Promise<string | undefined> =>
  readFile(`/proc/${Number(pid)}/stat`, "utf8").then(
    (stat) => stat.slice(stat.lastIndexOf(")")).split(" ")[20],
    // Without /proc, the ID alone must do.
    () => (processRuns(Number(pid)) ? "unknown" : undefined),
  );
