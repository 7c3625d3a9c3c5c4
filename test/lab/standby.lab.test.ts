/** Two `quorate serve` that share nothing but the hosts, which they reach over SSH. */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { textNow } from "../../src/base/files/if-there.ts";
import type { Notification } from "../../src/serve/monitor/memory.ts";
import { eventually } from "../monitor/started.ts";
import { until } from "../support/until.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

let lab: Lab;
let [first, second] = [] as unknown as [Serve, Serve];
const all: Serve[] = [];

class Serve {
  readonly child: ChildProcess;
  log = "";
  readonly operator: Operator;

  constructor(operator: Operator) {
    this.operator = operator;
    const notify = 'notify: { after: 3s, command: [sh, -c, "cat >>notified"] }';
    writeFileSync(join(operator.folder, "serve.yaml"), `pace: { api: 1s, standby: 2s }\n${notify}\n`);
    this.child = operator.start(["serve", "--listen", `${9400 + all.push(this)}`]);
    for (const stream of [this.child.stdout, this.child.stderr]) stream?.on("data", (text) => (this.log += text));
  }

  readonly duty = () => this.log.match(/(active|standing by): .*/g)?.at(-1);

  /** What it has sent about the member whose host loses power. */
  readonly notified = () =>
    (textNow(join(this.operator.folder, "notified"))?.match(/.+\n/g) ?? [])
      .map((line) => JSON.parse(line) as Notification)
      .filter(({ subject }) => subject === "etcd-host0")
      .map(({ kind, status }) => `${kind} ${status}`)
      .sort();

  async end(signal: NodeJS.Signals): Promise<void> {
    if (this.child.kill(signal)) await once(this.child, "exit");
  }
}

beforeAll(async () => {
  lab = await createLab();
  const [one, other] = [await Operator.of(lab), await Operator.of(lab)];
  const up = await one.quorate(["up", "--yes"]);
  expect(up.code, said(up)).toBe(0);
  cpSync(join(one.folder, ".quorate"), join(other.folder, ".quorate"), { recursive: true, verbatimSymlinks: true });
  first = new Serve(one);
  await until(() => first.duty()?.startsWith("active") === true);
  second = new Serve(other);
});
beforeEach(({ onTestFailed }) => onTestFailed(() => console.log(all.map(({ log }) => log).join("\n\n"))));
afterAll(async () => {
  for (const serve of all) await serve.end("SIGKILL");
  await lab.destroy();
});

test("the second names the first, and neither blocks the command line", async () => {
  await eventually(second.duty).toContain(`pid ${first.child.pid},`);
  const restart = await second.operator.quorate(["restart", "etcd-host1", "--yes"]);
  expect(restart.code, said(restart)).toBe(0);
});

test("the second takes over from a first that hangs with its connections open, which then stands by", async () => {
  first.child.kill("SIGSTOP");
  await eventually(second.duty).toMatch(/^active/);
  first.child.kill("SIGCONT");
  await eventually(first.duty).toContain(`pid ${second.child.pid},`);
});

test("each has one connection to a host, and ends cleanly on SIGTERM", async () => {
  const connections = async () => (await lab.host("etcd-host2").exec("grep -c ':0016 .* 01 ' /proc/net/tcp")).stdout;
  await eventually(connections).toBe("2\n");
  await first.end("SIGTERM");
  expect(first.child.exitCode).toBe(0);
  await eventually(connections).toBe("1\n");
});

test("a lost host is reported once, also across kill -9, and so is its return", async () => {
  await lab.host("etcd-host0").powerLoss();
  await eventually(second.notified).toEqual(["host-unreachable firing", "member-down firing"]);
  const stored = () => lab.run(["sh", "-c", "cat .quorate/_serve/clusters/*"], { cwd: second.operator.folder });
  await eventually(async () => (await stored()).stdout).toContain('"outbox":[]');
  await second.end("SIGKILL");
  const again = new Serve(second.operator);
  await eventually(again.duty).toMatch(/^active/);
  await lab.host("etcd-host0").boot();
  const both = ["host-unreachable", "member-down"].flatMap((kind) => [`${kind} firing`, `${kind} resolved`]);
  await eventually(again.notified).toEqual(both);
});
