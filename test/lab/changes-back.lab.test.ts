/** Follows docs/changes.md to downgrade, and tries a downgrade that is always refused. */
import { readFile, writeFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { archivesOf } from "./archives.ts";
import { leadBy, members, nothingToDo, underLoad } from "./change.ts";
import { Guide } from "./guide.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

describe("a cluster that was created with etcd 3.6", () => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    lab = await createLab();
    const archives = await archivesOf(["3.4.23", "3.5.30", "3.6.16"]);
    operator = await Operator.of(lab, { version: "3.6.16", archives });
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
  });
  afterAll(() => lab.destroy());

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
    await operator.exits(0, ["up", "--yes"]);
    await nothingToDo(operator);
    expect((await members(operator)).map(({ version }) => version)).toEqual(lab.hosts.map(() => "3.6.16"));
  }, 1_200_000);

  test("is not downgraded to 3.4, and not changed by the attempt", async () => {
    const before = await members(operator);
    const refused = await operator.quorate(["upgrade", "--to", "3.4.23", "--yes"]);
    expect(refused.code).toBe(1);
    expect(said(refused)).toContain("E_HOPS");
    expect(await members(operator)).toEqual(before);
    expect((await operator.quorate(["plan"])).code, "the cluster file is unchanged").toBe(0);
  });
});
