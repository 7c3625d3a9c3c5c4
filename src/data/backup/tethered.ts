/** Runs etcd's programs on this machine so that none outlives quorate. */
import { spawn } from "node:child_process";
import { QuorateError } from "../../base/errors/errors.ts";
import { thisArch } from "../../adapters/release/arch.ts";
import { within } from "../../base/time/within.ts";

export interface Tethered {
  /** Its exit status, or the error of its start. */
  readonly ended: Promise<unknown>;
  readonly runs: () => boolean;
  readonly end: () => Promise<unknown>;
  /** E_SCRATCH_ETCD, with the reason from its log. */
  readonly failure: (what: string) => QuorateError;
}

const noProxy = "http://127.0.0.1:0";

/** After a bad flag, etcd prints its usage. */
const reasonLine = /^((panic|Error|fatal error): |flag provided but not defined|invalid (boolean )?value ).*/m;

/** Run a program that is killed when its input ends, as it does when this process is killed. */
export function tethered(program: string, argv: readonly string[], cwd: string): Tethered {
  const script = `exec 3<&0; { read -r _ <&3; kill -KILL 0; } 2>/dev/null & exec "$@"`;
  // The operator's ETCD_* variables must not reach it. etcd 3.4 runs on arm64 only when that is allowed.
  // Behind a proxy that does not exist, it cannot dial the real peers that its data may name.
  // Most of a start is the building of the index, which is faster with fewer garbage collections.
  const env = { GOGC: "300", ETCD_UNSUPPORTED_ARCH: thisArch(), HTTP_PROXY: noProxy, HTTPS_PROXY: noProxy };
  const child = spawn("/bin/sh", ["-c", script, "sh", program, ...argv], {
    cwd,
    env,
    detached: true,
    stdio: ["pipe", "ignore", "pipe"],
  });
  let log = "";
  let runs = true;
  child.stderr.on("data", (chunk: Buffer) => (log = `${log}${chunk.toString()}`.slice(-65_536)));
  const ended = new Promise((resolve) => child.once("close", resolve).once("error", resolve)).finally(
    () => (runs = false),
  );
  return {
    ended,
    runs: () => runs,
    end(): Promise<unknown> {
      child.stdin.destroy();
      return within(60_000, ended, undefined);
    },
    failure(what: string): QuorateError {
      const line = reasonLine.exec(log)?.[0] ?? log.trim().split("\n").at(-1);
      return new QuorateError("E_SCRATCH_ETCD", `${what}: ${line?.slice(0, 400) || "it printed no reason"}`);
    },
  };
}
