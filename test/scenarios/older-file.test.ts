/** A plan from a cluster file that still names a host which a colleague has replaced, and which is gone. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { plan, survey } from "../../src/index.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const textOf = ({ name, members }: Spec): string =>
  `name: ${name}\nmembers:\n${members.map((member) => `  ${member.name}: ${member.address}\n`).join("")}`;

test("the refusal blames the file, and no member", async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-older-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const old = { ...sampleSpec(), file: join(folder, "cluster.yaml") };
  writeFileSync(old.file, textOf(old));
  const world = new FakeWorld(old);
  expect((await attempt(world, { file: textOf(old) })).report?.outcome).toBe("done");

  const four = sampleSpec({ members: 4 });
  const replaced = { ...four, members: four.members.filter(({ name }) => name !== "c") };
  world.add(replaced);
  expect((await attempt(world, { spec: replaced, file: textOf(replaced) })).report?.outcome).toBe("done");
  world.machine("c").powerOff();

  // The shared records tell a colleague of the cluster and its members, but the runs are not that machine's.
  vi.spyOn(world.operator.ledger, "runs").mockResolvedValue([]);
  const { problems } = plan(await survey(old, world.session()));
  expect(problems).toMatchObject([
    { severity: "refuse", message: expect.stringMatching(/older .* members.c \(removed\) and members.d \(added\)/) },
  ]);
});
