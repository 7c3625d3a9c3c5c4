/** read-logs.sh with a journal or a disk that stalls. */
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import type { Command } from "../../src/adapters/host/commands/command.ts";
import { readLogs } from "../../src/adapters/host/examine/examine-commands.ts";
import type { LogSource } from "../../src/adapters/host/examine/examination.ts";
import type { HostLogs } from "../../src/adapters/host/host.ts";
import { logWindow } from "../../src/jobs/doctor/hosts/log-window.ts";

/** Every limit is a second, so that a stall costs little. */
const shortTimeout = 'shift; PATH=${PATH#*:} exec timeout 1 "$FAKES/run" "$@"';

/** Runs the script with these programs in place of the host's. */
async function runWith(programs: Readonly<Record<string, string>>, { script, answerBytes }: Command): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "quorate-cut-logs-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const run =
    'program=$1; shift; [ ! -e "$FAKES/limited-$program" ] || program=$FAKES/limited-$program; exec "$program" "$@"';
  const limited = Object.entries(programs).map(([name, text]) => [`limited-${name}`, text]);
  for (const [name = "", text] of [...limited, ["timeout", shortTimeout], ["run", run], ["dmesg", "exit 1"]])
    writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const env = { PATH: `${folder}:${process.env["PATH"]}`, FAKES: folder };
  const { stdout } = await promisify(execFile)("sh", ["-c", script], { env, encoding: "buffer" });
  answerBytes?.(stdout);
}

async function logsWith(programs: Readonly<Record<string, string>>, source: LogSource): Promise<HostLogs> {
  const found: HostLogs[] = [];
  const answer = (logs: HostLogs): number => found.push(logs);
  const quiet = { journalctl: ":", systemctl: ":" };
  await runWith(
    { ...quiet, ...programs },
    readLogs({ do: "read-logs", source, file: undefined, lines: 50, seconds: 9, answer }),
  );
  if (found[0] === undefined) throw new Error("the script has not answered");
  return found[0];
}

const unit: LogSource = { kind: "unit", unit: "etcd" };

test("a journal that stalls has given its newest entries, and none of an old panic", async () => {
  const journalctl = String.raw`case "$*" in
    *--reverse*"-u etcd"*) printf 'ready\ntwo lines\n  the second\nhalf a li'; exec sleep 9 ;;
    *"-u etcd"*) printf 'panic: old\n'; exec sleep 9 ;;
  esac`;
  expect(await logsWith({ journalctl }, unit)).toMatchObject({
    lines: ["two lines", "  the second", "ready"],
    isCut: true,
    cutByTime: ["log"],
  });
});

test("a whole journal is in its order, and not reported as cut", async () => {
  const journalctl = String.raw`case "$*" in
    *--reverse*"-u etcd"*) printf 'new\nold\n' ;;
    *--reverse*UNIT=*) printf '2.0 h systemd[1]: new\n1.0 h systemd[1]: old\n' ;;
  esac`;
  const logs = await logsWith({ journalctl }, unit);
  expect(logs).toMatchObject({ lines: ["old", "new"], isCut: false, supervisor: [{ text: "old" }, { text: "new" }] });
  expect(logs.cutByTime).toBeUndefined();
});

test("of a file that stalls, only the newest lines count, and no earlier start", async () => {
  const tail = String.raw`case "$*" in
    *"-n 100"*) echo ready ;;
    *) printf '"starting an etcd server"\npanic: old\n'; exec sleep 9 ;;
  esac`;
  const logs = await logsWith({ tail }, { kind: "file", path: "/var/log/etcd.log" });
  expect(logs).toMatchObject({ lines: ["ready"], start: [], cutByTime: expect.arrayContaining(["log", "start"]) });
});

test("the last start alone does not stand for a log that was cut off", () => {
  const logs = { lines: [], start: ["starting an etcd server"], isCut: true, cutByTime: ["log"] } as const;
  expect(logWindow(logs, 1_000, undefined)).toEqual({ lines: [], isCut: true });
});

test("a stall of the kernel's log is reported too", async () => {
  const logs = await logsWith({ journalctl: 'case "$*" in *kernel) exec sleep 9 ;; esac' }, unit);
  expect(logs.cutByTime).toEqual(["kernel"]);
});
