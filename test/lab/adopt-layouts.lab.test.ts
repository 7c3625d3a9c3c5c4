/** Members that are configured in different ways, and two clusters on the same host. */
import { copyFile, readFile, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { adoptEach, trust } from "./adopt-each.ts";
import { tutorialCertificates } from "./by-hand.ts";
import { buildByRow } from "./by-row.ts";
import { settings, twoClusters } from "./rows.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { type Ended, said } from "../support/ended.ts";

adoptEach(settings);

describe(twoClusters, () => {
  let lab: Lab;
  const operators: Record<string, Operator> = {};
  const quorate = async (cluster: string, ...words: string[]): Promise<Ended> => {
    const ended = await (operators[cluster] as Operator).quorate(words);
    expect(ended.code, said(ended)).toBe(0);
    return ended;
  };
  let adoptedMain: string;
  const adopt = (unit: string): string[] => ["adopt", "10.64.3.7", "--ssh-user", "root", ...trust, "--unit", unit];

  beforeAll(async () => {
    lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
    const addresses = lab.hosts.map(({ address }) => address);
    const certificates = await tutorialCertificates(lab.folder, addresses);
    for (const [cluster, ports] of [
      ["main", [2379, 2380]],
      ["events", [2479, 2480]],
    ] as const) {
      const operator = await Operator.of(lab);
      await rm(operator.file);
      operators[cluster] = operator;
      const row = { unit: `etcd-${cluster}`, data: `/var/lib/etcd-${cluster}`, ports, saidBy: [] };
      await buildByRow(lab, row, certificates, "3.5.30");
      for (const path of [certificates.ca, certificates.cert, certificates.key])
        await copyFile(path, join(operator.folder, basename(path)));
    }
  });
  afterAll(() => lab.destroy());

  test("are adopted one at a time, each under its own name", async () => {
    await quorate("main", ...adopt("etcd-main"), "--yes");
    const again = await (operators["events"] as Operator).quorate([...adopt("etcd-events"), "--yes"]);
    expect(again.code).toBe(1);
    expect(said(again)).toContain("E_ADOPT_NAME");
    await quorate("events", ...adopt("etcd-events"), "--name", "events", "--yes");
    for (const cluster of ["main", "events"]) await quorate(cluster, "plan");
    adoptedMain = await readFile((operators["main"] as Operator).file, "utf8");
  });

  test("are changed one at a time", async () => {
    for (const cluster of ["main", "events"]) {
      const { file, etcd } = operators[cluster] as Operator;
      const text = (await readFile(file, "utf8")).replace("snapshot-count: 5000", "snapshot-count: 6000");
      await writeFile(file, `${text}release: { sources: [given], from: ${etcd} }\n`);
      await quorate(cluster, "up", "--yes", "--accept-downtime");
    }
    const planned = [await quorate("main", "plan"), await quorate("events", "plan")];
    expect(planned.map(({ code }) => code)).toEqual([0, 0]);
  });

  test("get the adopted cluster file back when their first change is undone", async () => {
    const main = operators["main"] as Operator;
    const { runs } = await main.json<{ runs: { run: string; command: string }[] }>(["log"]);
    const run = runs.find(({ command }) => command.startsWith("quorate up"))?.run ?? "";
    await quorate("main", "undo", run, "--yes", "--accept-downtime");
    expect(await readFile(main.file, "utf8")).toBe(adoptedMain);
    await quorate("main", "plan");
  });

  test("are independent: one still works after the other was destroyed", async () => {
    await quorate("main", "destroy", "--yes", "--name", "etcd");
    for (const host of lab.hosts) await host.must("systemctl restart etcd-events", { timeout: 60_000 });
    expect((await quorate("events", "plan")).code).toBe(0);
  });
});
