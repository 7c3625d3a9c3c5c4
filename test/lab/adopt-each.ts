/**
 * Tests for the common layouts of members: adopt the cluster, change a setting, upgrade, and undo the upgrade. The first
 * change gives every layout quorate's unit and programs, so the fixed sets go on from there with only one cluster.
 */
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { explores } from "../support/matrix.ts";
import { archivesOf } from "./archives.ts";
import { tutorialCertificates } from "./by-hand.ts";
import { buildByRow, type Row } from "./by-row.ts";
import { nothingToDo, underLoad } from "./change.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";
import { withPeers } from "./rows.ts";

export const trust = ["--cacert", "ca.pem", "--cert", "etcd.pem", "--key", "etcd-key.pem"];

/**
 * Tests each row on one member, except those of `withPeers`. An exploration gives every row three members, and upgrades
 * them.
 */
export function adoptEach(rows: Readonly<Record<string, Row>>): void {
  for (const [title, row] of Object.entries(rows)) {
    if (explores) adoptLayout(title, row, { isUpgraded: true });
    else if (!withPeers.flat().includes(title)) adoptLayout(title, row, { isSingle: true });
  }
}

/** Tests a layout in a lab of its own. An upgraded one is changed while clients write. */
export function adoptLayout(title: string, row: Row, { isSingle = false, isUpgraded = false }): void {
  describe(title, () => {
    let lab: Lab;
    let operator: Operator;
    beforeAll(async () => {
      const hosts = isSingle ? tutorialHosts.slice(0, 1) : [...tutorialHosts, ...(row.more ?? [])];
      lab = await createLab({ resolves: true, hosts });
      operator = await Operator.of(lab);
      await rm(operator.file);
      const names = lab.hosts.flatMap(({ name, address, ipv6 }) => (row.dials === "names" ? [name] : [address, ipv6]));
      await buildByRow(lab, row, await tutorialCertificates(operator.folder, names, row.intermediate), "3.5.30");
    });
    afterAll(() => lab.destroy());

    test("is adopted unchanged, and then there is nothing to do", async () => {
      const files = row.plain === true ? [] : trust;
      const adopt = await operator.quorate(["adopt", "10.64.3.7", "--ssh-user", "root", ...files, "--yes"]);
      expect(adopt.code, said(adopt)).toBe(0);
      const text = await readFile(operator.file, "utf8");
      for (const key of row.saidBy) expect(text).toMatch(new RegExp(`\\b${key.split(".").at(-1)}:`));
      const plan = await operator.quorate(["plan"]);
      expect(plan.code, said(plan)).toBe(0);
      // 3 means that there is advice, which is usual for clusters that were built by hand.
      const advise = await operator.quorate(["advise"]);
      expect([0, 3], said(advise)).toContain(advise.code);
    });

    if (isUpgraded)
      test("changes a setting, upgrades, and undoes the upgrade while clients are connected", changesUnderLoad);
    else test("changes a setting, and keeps its keys", changesIdle);

    async function changesIdle() {
      const etcdctl = await operator.exportedEtcdctl();
      const put = await etcdctl(["put", "/kept", "before the change"]);
      expect(put.code, said(put)).toBe(0);
      const changed = (await readFile(operator.file, "utf8")).replace("snapshot-count: 5000", "snapshot-count: 6000");
      await writeFile(operator.file, `${changed}release: { sources: [given], from: ${operator.etcd} }\n`);
      const up = await operator.quorate(["up", "--yes", ...(isSingle ? ["--accept-downtime"] : [])]);
      expect(up.code, said(up)).toBe(0);
      for (const host of lab.hosts) expect(await host.must("pgrep -ax etcd")).toContain("--snapshot-count=6000");
      expect((await etcdctl(["get", "/kept", "--print-value-only"])).stdout).toBe("before the change\n");
      await nothingToDo(operator);
    }

    async function changesUnderLoad() {
      const archives = await archivesOf(["3.5.30", "3.5.35"]);
      const adopted = `${await readFile(operator.file, "utf8")}release: { sources: [given], from: ${archives} }\n`;
      const changed = adopted.replace("snapshot-count: 5000", "snapshot-count: 6000");
      const under = (title: string, ...words: string[]): Promise<unknown> =>
        underLoad(
          operator,
          title,
          async (context) => {
            const ended = await context(() => operator.quorate([...words, "--yes"]));
            expect(ended.code, said(ended)).toBe(0);
          },
          row.anyClient === true ? { files: { ca: join(operator.folder, "ca.pem") } } : {},
        );
      await writeFile(operator.file, changed);
      await under("first change", "up");
      await writeFile(operator.file, changed.replace("3.5.30", "3.5.35"));
      await under("upgrade", "up");
      await under("upgrade undone", "undo");
    }
  });
}
