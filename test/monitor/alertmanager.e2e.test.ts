/** The format `alertmanager` against a real Alertmanager, on loopback and without its cluster. */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { attempt } from "../fake/attempt.ts";
import { freePorts } from "../support/free-ports.ts";
import { needProgram } from "../support/programs.ts";
import { Simulated } from "./simulated.ts";
import { eventually, startMonitor } from "./started.ts";

interface Listed {
  readonly labels: Record<string, string>;
  readonly annotations: Record<string, string>;
  readonly endsAt: string;
}

const program = needProgram("prometheus-alertmanager");
const folder = mkdtempSync(join(tmpdir(), "quorate-alertmanager-"));
const address = `127.0.0.1:${(await freePorts(1))[0]}`;
writeFileSync(join(folder, "alertmanager.yml"), "route: { receiver: nobody }\nreceivers: [{ name: nobody }]\n");
let child: ChildProcess | undefined;

/** The active alerts about members. */
async function listed(): Promise<Listed[]> {
  const answer = await fetch(`http://${address}/api/v2/alerts`);
  return ((await answer.json()) as Listed[]).filter(({ labels }) => labels["alertname"] === "member-down");
}

async function start(): Promise<void> {
  const flags = ["--config.file=alertmanager.yml", "--storage.path=data", "--cluster.listen-address="];
  child = spawn(program, [...flags, `--web.listen-address=${address}`], { cwd: folder, stdio: "ignore" });
  await eventually(() => listed()).toBeDefined();
}

async function kill(): Promise<void> {
  if (child?.kill("SIGKILL") === true) await once(child, "exit");
}

afterAll(async () => {
  await kill();
  rmSync(folder, { recursive: true });
});

test("an alert fires, is renewed before it expires, returns after a restart of Alertmanager, and ends", async () => {
  const site = new Simulated(folder);
  const [world] = await Promise.all([site.add("one"), start()]);
  // The body of the format `json` is refused, which must not disturb the other webhook.
  const monitor = await startMonitor(folder, site.open, {
    clusters: ["one.yaml"],
    notify: { webhooks: [{ url: `http://${address}`, format: "alertmanager" }, `http://${address}/api/v2/alerts`] },
  });
  try {
    world.machine("b").powerOff();
    await eventually(() => listed()).toHaveLength(1);
    const [first] = await listed();
    expect(first?.labels).toEqual({
      alertname: "member-down",
      source: "quorate",
      cluster: "one",
      severity: "warning",
      subject: "b",
    });
    expect(first?.annotations).toMatchObject({
      summary: expect.stringContaining("b is not"),
      next: `quorate status -f ${folder}/one.yaml`,
    });
    await eventually(async () => Date.parse((await listed())[0]!.endsAt)).toBeGreaterThan(Date.parse(first!.endsAt));
    expect(monitor.lines.filter((line) => line.includes("did not accept"))).toEqual([
      expect.stringMatching(/HTTP status 4\d\d/),
    ]);

    await kill();
    await start();
    await eventually(() => listed()).toHaveLength(1);

    let expiry = (await listed())[0]!.endsAt;
    world.machine("b").powerOn();
    await attempt(world);
    await eventually(async () => {
      const alerts = await listed();
      expiry = alerts[0]?.endsAt ?? expiry;
      return alerts;
    }).toEqual([]);
    // It was resolved, and has not merely expired.
    expect(Date.now()).toBeLessThan(Date.parse(expiry));
  } finally {
    await monitor.close();
  }
});
