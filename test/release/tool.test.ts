/** @module-tag slow */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { runTool, troubleOf } from "../../src/adapters/release/tool.ts";
import { until } from "../support/until.ts";

const environment = { PATH: "/usr/bin:/bin" };

test("returns a program's output and exit status, and requests English messages", async () => {
  const result = await runTool("sh", ["-c", 'echo "$LC_ALL"; echo oh >&2; exit 3'], { environment, timeoutMs: 20_000 });
  expect(result).toEqual({ code: 3, stdout: "C.UTF-8\n", stderr: "oh\n", trouble: undefined });
  expect(troubleOf("sh", result)).toBe("sh failed (exit 3): oh");
});

test("passes on no variable of this process", async () => {
  const { stdout } = await runTool("env", [], { environment, timeoutMs: 20_000 });
  expect(stdout.trim().split("\n").toSorted()).toEqual(["LANGUAGE=en", "LC_ALL=C.UTF-8", "PATH=/usr/bin:/bin"]);
});

test("distinguishes a missing program and a timeout from a failure", async () => {
  const missing = await runTool("no-such-program", [], { environment, timeoutMs: 20_000 });
  expect(troubleOf("it", missing)).toBe("it is not installed");
  const slow = await runTool("sleep", ["30"], { environment, timeoutMs: 50 });
  expect(troubleOf("it", slow)).toBe("it timed out");
});

test("ends a program and its child processes after a timeout", async () => {
  const script = "sleep 300 & echo $!; wait";
  const slow = await runTool("sh", ["-c", script], { environment, timeoutMs: 2_000 });
  expect(slow.trouble).toBe("timeout");
  const pid = slow.stdout.trim();
  expect(pid).toMatch(/^\d+$/);
  await until(() => !existsSync(`/proc/${pid}`));
});

test("handles signals before a program starts, so that the program cannot outlive quorate", async () => {
  const listeners: number[] = [];
  const countListeners = (): void => void listeners.push(process.listenerCount("SIGTERM"));
  const before = process.listenerCount("SIGTERM");
  subscribe("child_process", countListeners);
  await runTool("true", [], { environment, timeoutMs: 20_000 });
  unsubscribe("child_process", countListeners);
  expect([listeners, process.listenerCount("SIGTERM")]).toEqual([[before + 1], before]);
});

test("ends a program that prints too much", async () => {
  const endless = await runTool("yes", [], { environment, timeoutMs: 60_000 });
  expect(troubleOf("it", endless)).toBe("it failed (more than 16 MiB of output)");
});

test("reports a file that cannot be executed", async () => {
  const file = fileURLToPath(import.meta.url);
  expect((await runTool(file, [], { environment, timeoutMs: 20_000 })).trouble).toBe("EACCES");
  const within = await runTool(`${file}/etcd`, [], { environment, timeoutMs: 20_000 });
  expect(within.trouble).toBe("ENOTDIR");
});

test("does not report a warning as the reason of a failure", async () => {
  const result = await runTool("sh", ["-c", "echo 'E: broken' >&2; echo 'W: unsandboxed' >&2; exit 100"], {
    environment,
    timeoutMs: 20_000,
  });
  expect(troubleOf("apt-get", result)).toBe("apt-get failed (exit 100): E: broken");
});

test("runs a program again when Ctrl-C ended it before it had its own process group", async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-tool-"));
  const script = "[ -e begun ] && echo again && exit; touch begun; kill -INT $$; sleep 30";
  const result = await runTool("sh", ["-c", script], { environment, timeoutMs: 20_000, cwd: folder });
  rmSync(folder, { recursive: true });
  expect(result).toMatchObject({ code: 0, stdout: "again\n" });
});
