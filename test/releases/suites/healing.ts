/** What `quorate serve` and its healing store from 1b0bec2 on: each release writes it, and today's build goes on with it. */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type * as library from "../../../src/index.ts";
import { healthLines, said } from "../../cli/quorate.ts";
import { quickPaces } from "../../heal/serving.ts";
import { freePorts } from "../../support/free-ports.ts";
import { ask, tokenIn } from "../../web/served.ts";
import { ReleasedCluster } from "../released-cluster.ts";
import { importBuilt, type Release } from "../releases.ts";

/** Of a cluster, as the page gets it. */
interface State {
  readonly fileProblems: readonly object[];
  readonly members: readonly { readonly name: string }[];
  readonly incidents?: readonly { readonly id: string; readonly ended?: number; readonly entries: object[] }[];
  readonly healing?: { readonly actionsToday: number; readonly paused?: object };
}

interface HealingRecords {
  writeReplacements(records: string, replacements: readonly object[]): Promise<void>;
}

const patiently = { timeout: 180_000, interval: 500 };

export function healingOf(release: Release): void {
  const cluster = new ReleasedCluster(release);
  const read = (path: string): string => readFileSync(cluster.at(path), "utf8");
  let port = 0;
  afterAll(() => cluster.leave());

  beforeAll(async () => {
    port = (await freePorts(1))[0]!;
    await cluster.initByRelease("heal: { mode: on, grace: 3s, pause: 0s, probation: 0s }\n");
    writeFileSync(cluster.at("serve.yaml"), quickPaces);
    await cluster.releasedMust("up", "--yes");
    await cluster.etcdctl("put", "kept", "1");
  });

  async function state(): Promise<State | undefined> {
    const token = tokenIn(cluster.folder, "viewer");
    const { text } = await ask(`http://127.0.0.1:${port}/api/events/trial`, { token });
    return (JSON.parse(text) as { cluster?: State }).cluster;
  }

  /** @returns the text that it had */
  function editFile(edit: (text: string) => string): string {
    const text = read("cluster.yaml");
    writeFileSync(cluster.at("cluster.yaml"), edit(text));
    onTestFinished(() => writeFileSync(cluster.at("cluster.yaml"), text));
    return text;
  }

  it("an incident, its repair, a pause and the last valid cluster file outlast the update of serve", async () => {
    const healed = await cluster.whileServing(cluster.releasedMain, port, async () => {
      await expect.poll(async () => (await state())?.members.length, patiently).toBe(3);
      await cluster.kill("etcd-1");
      rmSync(cluster.dataOf("etcd-1"), { recursive: true });
      await expect.poll(async () => (await state())?.incidents?.[0]?.ended, patiently).toBeDefined();
      return (await state())!;
    });
    expect(healed.healing?.actionsToday).toBe(1);
    await cluster.releasedMust("serve", "--pause", "--for", "2h");
    const { by, at, until } = JSON.parse(read(".quorate/trial/paused.json")) as Record<string, unknown>;
    editFile((text) => `${text}no-such-field: 1\n`);
    await cluster.whileServing(cluster.main, port, async () => {
      await expect.poll(state, patiently).toMatchObject({
        fileProblems: [expect.anything()],
        members: [{ name: "etcd-0" }, { name: "etcd-1" }, { name: "etcd-2" }],
        incidents: healed.incidents,
        healing: { actionsToday: 1, paused: { by, at, until } },
      });
    });
  });

  it("the pause is ended", async () => {
    expect(existsSync(cluster.at(".quorate/trial/paused.json"))).toBe(true);
    await cluster.must("serve", "--resume");
    expect(existsSync(cluster.at(".quorate/trial/paused.json"))).toBe(false);
  });

  // Spares need hosts, so the release's module writes what its healing would.
  it("a replacement counts as a member, and refuses `up` until the file has it", async () => {
    const released = await importBuilt<typeof library>(release.folder, "index.js");
    const records = await importBuilt<HealingRecords>(release.folder, "adapters/records/healing.js");
    const { stateDir, members } = await released.loadSpec(cluster.at("cluster.yaml"));
    await records.writeReplacements(stateDir, [{ member: "dead", spare: members[2], at: new Date().toISOString() }]);
    const current = editFile((text) =>
      text.replace(/^ {2}etcd-2: .*$/m, "  dead: { client: { port: 2001 }, peer: { port: 2002 } }"),
    );
    expect((await cluster.must("health")).stdout.match(healthLines)).toHaveLength(3);
    const refused = await cluster.quorate("up", "--yes");
    expect([refused.code, /\bE_REPLACED\b/.test(refused.stderr)], said(refused)).toEqual([1, true]);
    writeFileSync(cluster.at("cluster.yaml"), current);
    await cluster.must("up", "--yes");
    expect(existsSync(cluster.at(".quorate/trial/replacements.json"))).toBe(false);
  });
}
