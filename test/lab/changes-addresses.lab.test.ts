/** All hosts get new addresses at once, and quorate is killed during the change. */
import { readFile, writeFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { nothingToDo, voters } from "./change.ts";
import { must } from "./execute.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { namespaceOf } from "./network.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

/** A new address in the same subnet, because the lab's router has no other routes. */
const moved = (address: string): string => address.replace(/\d+$/, (last) => String(Number(last) + 100));

describe("a cluster whose hosts all get new addresses", () => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    lab = await createLab();
    operator = await Operator.of(lab);
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    expect((await operator.etcdctl(["put", "greeting", "hello"])).code).toBe(0);
  });
  afterAll(() => lab.destroy());

  test("uses the new addresses after a killed run and a second one", async () => {
    for (const { name, address } of tutorialHosts)
      await must(["ip", "-netns", namespaceOf(lab.name, name), "addr", "add", `${moved(address)}/24`, "dev", "eth0"]);
    const file = await readFile(operator.file, "utf8");
    const members = tutorialHosts.map(({ name, address }) => [
      `  ${name}: ${address}`,
      `  ${name}: { address: ${moved(address)}, ssh: { host: ${name} } }`,
    ]);
    await writeFile(
      operator.file,
      members.reduce((text, [before = "", after = ""]) => text.replace(before, after), file),
    );
    const killed = await operator.killedAt(9, "up", "--yes");
    expect(killed.code, said(killed)).toBe(255);
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    await nothingToDo(operator);
    expect((await operator.etcdctl(["get", "greeting", "--print-value-only"])).stdout).toBe("hello\n");
    expect(await voters(operator)).toEqual(tutorialHosts.map(({ name }) => name));
  });
});
