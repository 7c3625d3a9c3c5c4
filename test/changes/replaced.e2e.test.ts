/** A package upgrade outside quorate: the binary of a member is replaced, and the member restarted. */
import { execFileSync } from "node:child_process";
import { copyFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { commandsFor } from "../../src/adapters/host/commands/commands.ts";
import { said } from "../support/ended.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { until } from "../support/until.ts";
import { ChangingSite } from "./site.ts";

let site: ChangingSite | undefined;
afterEach(() => site?.leave());

it("a replaced binary is reported with both versions, and `upgrade --to` restores the previous version", async () => {
  const [before, after] = ["3.5.16", "3.5.30"] as const;
  site = await ChangingSite.of([before, after], { version: before, members: ["m0", "m1", "m2"] });
  await site.up();
  await site.kill("m1");
  const home = join(site.folder, ".quorate", "trial");
  const etcd = join(home, "bin", `etcd-v${before}`, "etcd");
  copyFileSync(join(etcdFolder(after), "etcd"), `${etcd}.new`);
  renameSync(`${etcd}.new`, etcd);
  const member = join(home, "members", "m1");
  const service = { kind: "process", unitPath: join(member, "run") } as const;
  const [start] = commandsFor([{ do: "start", unit: "etcd" }], { service, state: join(member, "state") });
  execFileSync("sh", ["-c", start?.script ?? "false"]);
  await until(async () => (await site?.quorate("health"))?.code === 0);

  const refused = await site.quorate("up", "--yes");
  expect(refused.code, said(refused)).toBe(1);
  expect(refused.stderr).toMatch(/E_VERSION_REPLACED[^]*etcd 3\.5\.30 runs on m1[^]*ran\s+3\.5\.16/);
  await site.must("upgrade", "--to", before, "--yes");
  const plan = await site.must("plan");
  expect(plan.stdout).toBe("Nothing to do: trial is as the file says.\n");
});
