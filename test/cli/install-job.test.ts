import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { runJobVerb, type JobOptions } from "../../src/cli/install-job.ts";
import { testFolder } from "../pki/test-folder.ts";
import { fakeTerminal } from "./fake-terminal.ts";

it("names the units that it has removed, and says so when there were none", async () => {
  const folder = testFolder();
  for (const program of ["systemctl", "loginctl"]) writeFileSync(join(folder, program), "#!/bin/sh\n", { mode: 0o755 });
  vi.stubEnv("PATH", folder);
  vi.stubEnv("XDG_CONFIG_HOME", folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  const job = {
    name: "job",
    description: "",
    file: join(folder, "a.yaml"),
    everyMs: 60_000,
    args: [],
    records: folder,
  };
  async function printed(options: JobOptions): Promise<string> {
    const terminal = fakeTerminal();
    await runJobVerb(terminal.session, job, { ...options, user: true });
    return terminal.out();
  }
  await printed({});
  expect(await printed({ remove: true })).toBe(
    "Removed the user unit job.timer.\nRemoved the user unit job.service.\n",
  );
  expect(await printed({ remove: true })).toContain("is not installed as a user unit");
});
