/** Follows docs/changes.md. Clients send requests during the upgrade to the next minor version. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { archivesOf } from "./archives.ts";
import { leadBy, members, nothingToDo, underLoad } from "./change.ts";
import { Guide } from "./guide.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

describe("a cluster that was created with etcd 3.4", () => {
  let lab: Lab;
  let operator: Operator;
  const versions = async (): Promise<string[]> => (await members(operator)).map(({ version }) => version);
  const everywhere = (version: string): string[] => lab.hosts.map(() => version);
  beforeAll(async () => {
    lab = await createLab();
    const archives = await archivesOf(["3.4.23", "3.5.16", "3.5.30"]);
    operator = await Operator.of(lab, { version: "3.4.23", archives });
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
  });
  afterAll(() => lab.destroy());

  test("upgrades from 3.4 to 3.5, and then to a newer patch version", async () => {
    const guide = new Guide("changes", "Upgrade etcd");
    await leadBy(operator, "etcd-host0");
    await underLoad(operator, "upgrade 3.4.23 to 3.5.16", async (context) => {
      await guide.follow(operator, "Upgrade in the file", context);
    });
    expect(await versions()).toEqual(everywhere("3.5.16"));
    await guide.follow(operator, "Upgrade on the command line");
    await nothingToDo(operator);
    expect(await versions()).toEqual(everywhere("3.5.30"));
    expect(guide.left).toEqual([]);
  });

  test("changes settings one member at a time", async () => {
    const guide = new Guide("changes", "Change a setting");
    await leadBy(operator, "etcd-host0");
    await guide.follow(operator, "Edit and roll");
    await nothingToDo(operator);
    expect(guide.left).toEqual([]);
    for (const host of lab.hosts) {
      const line = await host.must("tr '\\000' '\\n' </proc/$(systemctl show --value -p MainPID etcd)/cmdline");
      expect(line).toContain("--quota-backend-bytes=4294967296");
      expect(line).toContain("--heartbeat-interval=200");
    }
  });

  test("downgrades to an older patch version", async () => {
    await new Guide("changes", "Downgrade etcd").follow(operator, "To an older patch");
    await nothingToDo(operator);
    expect(await versions()).toEqual(everywhere("3.5.16"));
  });
});
