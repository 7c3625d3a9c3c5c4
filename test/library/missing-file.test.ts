import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { clusterSource } from "../../src/jobs/connect/cluster-source.ts";

test("a cluster file is read that a restore has written after the first look for it", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "quorate-missing-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const source = clusterSource("cluster.yaml", { cwd });
  await expect(source.readSpec()).rejects.toMatchObject({ code: "E_NO_FILE" });
  writeFileSync(
    join(cwd, "cluster.yaml"),
    "name: late\netcd: { version: 3.5.30 }\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\n",
  );
  expect((await source.readSpec()).name).toBe("late");
});
