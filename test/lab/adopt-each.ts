/** Tests for each common layout of members: adopt the cluster, change a setting, upgrade, and undo the upgrade. */
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { archivesOf } from "./archives.js";
import { tutorialCertificates } from "./by-hand.js";
import { buildByRow, type Row } from "./by-row.js";
import { underLoad } from "./change.js";
import { createLab, tutorialHosts, type Lab } from "./lab.js";
import { Operator, said } from "./operator.js";

export const trust = ["--cacert", "ca.pem", "--cert", "etcd.pem", "--key", "etcd-key.pem"];

/** Tests each row in a separate lab. */
export function adoptEach(rows: Readonly<Record<string, Row>>): void {
  describe.each(Object.entries(rows))("%s", (_name, row) => {
    let lab: Lab;
    let operator: Operator;
    beforeAll(async () => {
      lab = await createLab({ resolves: true, hosts: [...tutorialHosts, ...(row.more ?? [])] });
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

    test("changes a setting, upgrades, and undoes the upgrade while clients are connected", async () => {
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
    });
  });
}
