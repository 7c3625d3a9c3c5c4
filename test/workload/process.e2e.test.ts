/** The workload as a process: it reads commands from standard input, and writes its verdict to standard output. */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, describe, expect, it } from "vitest";
import type { History } from "../../src/jobs/drill/history.ts";
import { judge } from "../../src/jobs/drill/oracle/judge.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { clientOptions, startClients, type Clients } from "./child.ts";

let etcd: RealEtcd | undefined;
let clients: Clients | undefined;
afterEach(async () => {
  await clients?.kill();
  await etcd?.remove();
});

const start = ([command, ...args]: readonly [string, ...string[]]) => spawn(command, args, { stdio: "pipe" });

async function revision(): Promise<number> {
  const got = await etcd?.etcdctl("get", "none", "-w", "json");
  return Number(/"revision":(\d+)/.exec(got?.stdout ?? "")?.[1]);
}

/** Waits for enough writes for a verdict, however slow the machine is. */
async function manyWrites(): Promise<void> {
  const before = await revision();
  await expect.poll(revision, { timeout: 120_000, interval: 500 }).toBeGreaterThan(before + 80);
}

describe("the workload as a process", () => {
  it("works with certificate files, and writes a history that gets the same verdict again", async () => {
    etcd = await realEtcd({ version: "3.5.30", size: 3 });
    const history = join(etcd.folder, "history.json");
    const { caFile: ca = "" } = etcd.authority ?? {};
    const { certFile: cert = "", keyFile: key = "" } = etcd.client ?? {};
    const [first = "", ...others] = etcd.members.map(({ clientUrl }) => clientUrl);
    clients = await startClients(start, { endpoints: [first], files: { ca, cert, key }, history, sync: "never" });
    clients.endpoints(others);
    const begun = performance.now();
    await clients.during("change", manyWrites);
    const changeMs = performance.now() - begun;
    // The comparison needs a control interval that is no shorter than the change.
    await clients.during("control", () => sleep(changeMs).then(manyWrites));
    const verdict = await clients.stop();
    expect(verdict, JSON.stringify(verdict.findings)).toMatchObject({ outcome: "held", failed: 0, lost: 0 });
    expect(verdict.intervals.map(({ name }) => name)).toEqual(["change", "control"]);
    expect(verdict.comparison).toBeDefined();
    const recorded = JSON.parse(readFileSync(history, "utf8")) as History;
    expect(judge(recorded)).toEqual(verdict);
    expect(recorded.writes.at(-1)?.via).not.toBe(first);
  });

  it("reports why it cannot start", async () => {
    const unavailable = { endpoints: ["http://127.0.0.1:1"], overall: 500 };
    await expect(startClients(start, unavailable)).rejects.toThrow("could not be prepared");
  });

  it("gets its options from etcdctl's variables", () => {
    const exported = `export ETCDCTL_API='3'\nexport ETCDCTL_ENDPOINTS=https://a:1,https://b:2\nexport ETCDCTL_CACERT='/f/ca.pem'\nexport ETCDCTL_CERT=/f/c.pem\nexport ETCDCTL_KEY=/f/k.pem\n`;
    expect(clientOptions(exported)).toEqual({
      endpoints: ["https://a:1", "https://b:2"],
      files: { ca: "/f/ca.pem", cert: "/f/c.pem", key: "/f/k.pem" },
    });
  });
});
