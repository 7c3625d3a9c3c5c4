/** `quorate backups` of many backups. The anchor only checks the same signatures. */
import { createPublicKey } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { execute } from "../../test/lab/execute.ts";
import { project } from "../../test/lab/folders.ts";
import type { Case } from "../cases.ts";
import { main } from "../measured-build.ts";
import { takeTurns, type Figure } from "../measure.ts";
import { putBackups, storeIn } from "../put-backups.ts";

const count = 1_000;

/** It runs each command on this machine, so the figure has the scripts and their processes, but no network. */
const ssh = `#!/bin/sh
for command; do [ "$command" = -G ] && exit; done
exec sh -c "$command"
`;

export const listing: Case = {
  name: "listing",
  title: "1,000 backups are listed",
  needsLab: false,
  runs: 7,
  async measure(runs) {
    const folder = mkdtempSync("/var/tmp/quorate-bench-");
    try {
      const store = await storeIn(folder);
      await putBackups(store, join(folder, "location"), count, Buffer.from("small"));
      const key = createPublicKey(await store.keys.signer());
      writeFileSync(join(folder, "key.pub"), key.export({ type: "spki", format: "pem" }));
      writeFileSync(join(folder, "ssh"), ssh, { mode: 0o700 });
      return [
        await figureOf("listing", "location", folder, runs),
        await figureOf("listing-ssh", `ssh://127.0.0.1${folder}/location`, folder, runs),
      ];
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
};

async function figureOf(name: string, url: string, folder: string, runs: number): Promise<Figure> {
  const ours = (): Promise<number> => list(folder, main, "backups", "--vault", url);
  const anchor = (): Promise<number> =>
    list(folder, join(project, "bench/anchors/read-signed.mjs"), "location", "key.pub");
  const what = "`quorate backups` of 1,000 backups ÷ a loop that checks their signatures, whole processes";
  return { name, kind: "ratio", limit: 2, ...(await takeTurns(runs, ours, anchor)), what };
}

async function list(cwd: string, ...args: string[]): Promise<number> {
  const argv = ["env", `PATH=${cwd}:${process.env["PATH"]}`, process.execPath, ...args];
  const { code, stdout, stderr, took } = await execute(argv, { cwd, timeout: 600_000 });
  const names = new Set(stdout.match(/\d{4}-\d{8}T\d{4}Z-\w{4}/g));
  if (code !== 0 || names.size !== count)
    throw new Error(`${args.join(" ")} listed ${names.size} backups, and ended with ${code}\n${stderr}`);
  return took;
}
