/** Follows docs/changes.md to downgrade, if this machine has etcd 3.6, and tries a downgrade that is always refused. */
import { readFile, writeFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { archivesOf } from "./archives.ts";
import { leadBy, members, underLoad } from "./change.ts";
import { Guide } from "./guide.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator, said } from "./operator.ts";

const newest = "3.6.16";

describe(`a cluster that was created with etcd ${newest}`, () => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    lab = await createLab();
    const archives = await archivesOf([...new Set(["3.4.23", "3.5.30", newest])]);
    operator = await Operator.of(lab, { version: newest, archives });
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
  });
  afterAll(() => lab.destroy());

  if (newest === "3.6.16") {
    test("is downgraded to 3.5 under load, and upgraded again once the operator accepts gate-3.6", async () => {
      await leadBy(operator, "etcd-host0");
      await underLoad(operator, "downgrade 3.6.16 to 3.5.30", async (context) => {
        await new Guide("changes", "Downgrade etcd").follow(operator, "To the minor version before", context);
      });
      expect((await members(operator)).map(({ version }) => version)).toEqual(lab.hosts.map(() => "3.5.30"));
      const refused = await operator.quorate(["upgrade", "--to", "3.6.16", "--yes"]);
      expect(refused.code).toBe(1);
      expect(said(refused)).toContain("gate-3.6");
      const file = await readFile(operator.file, "utf8");
      await writeFile(operator.file, file.replace("version: 3.5.30 }", "version: 3.6.16, accept: [gate-3.6] }"));
      await underLoad(operator, "upgrade 3.5.30 to 3.6.16", async (context) => {
        const up = await context(() => operator.quorate(["up", "--yes"]));
        expect(up.code, said(up)).toBe(0);
      });
      expect((await members(operator)).map(({ version }) => version)).toEqual(lab.hosts.map(() => "3.6.16"));
    }, 1_200_000);
  }

  test("is not downgraded to 3.4, and not changed by the attempt", async () => {
    const before = await members(operator);
    const refused = await operator.quorate(["upgrade", "--to", "3.4.23", "--yes"]);
    expect(refused.code).toBe(1);
    expect(said(refused)).toContain("E_HOPS");
    expect(await members(operator)).toEqual(before);
    expect((await operator.quorate(["plan"])).code, "the cluster file is unchanged").toBe(0);
  });
});
