/** The limits that plans refuse are those with which real etcd is healthy and rejects writes. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";

const binaries = etcdFolder("3.5.30");

const etcdctl = (url: string, words: string[], input = "") =>
  new Promise<string>((resolve) => {
    const child = execFile(join(binaries, "etcdctl"), [`--endpoints=${url}`, ...words], (_, stdout, stderr) =>
      resolve(stdout + stderr),
    );
    child.stdin?.on("error", () => undefined).end(input);
  });

test.each([
  [["--quota-backend-bytes=20480"], "database space exceeded"],
  [["--max-request-bytes=512"], "request is too large"],
  [["--max-txn-ops=0"], "too many operations"],
  [["--quota-backend-bytes=53248", "--max-request-bytes=1024", "--max-txn-ops=1"], "SUCCESS"],
])("with %j, a transaction with one put of 700 bytes ends with: %s", async (flags, answer) => {
  const folder = await mkdtemp(join(tmpdir(), "quorate-limits-"));
  const [url = "", peer] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
  const urls = [`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`, `--listen-peer-urls=${peer}`];
  const etcd = spawn(join(binaries, "etcd"), [`--data-dir=${folder}`, ...urls, ...flags], { stdio: "ignore" });
  const ended = once(etcd, "exit");
  onTestFinished(async () => {
    etcd.kill("SIGKILL");
    await ended;
    await rm(folder, { recursive: true, force: true });
  });
  await until(async () => (await etcdctl(url, ["endpoint", "health"])).includes("is healthy"));
  expect(await etcdctl(url, ["txn"], `\nput key ${"x".repeat(700)}\n\n\n`)).toContain(answer);
});
