/** SELinux labels of new files and folders, with fake SELinux tools, so that the tests run on any host. */
import { spawnSync } from "node:child_process";
import { chmod, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { commandsFor } from "../../src/adapters/host/commands/commands.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { me } from "./local-trial.ts";
import { sha256 } from "./trial.ts";

describe("SELinux labels", () => {
  let base: string;
  beforeEach(async () => {
    base = await mkdtemp(join(tmpdir(), "quorate-labels-"));
    await mkdir(join(base, "bin"));
    await mkdir(join(base, "old"));
  });
  afterEach(() => rm(base, { recursive: true, force: true }));

  async function tool(name: string, body: string): Promise<void> {
    await writeFile(join(base, "bin", name), `#!/bin/sh\n${body}\n`);
    await chmod(join(base, "bin", name), 0o755);
  }
  const file = (name: string): HostAction => ({
    ...{ do: "put-file", path: join(base, name), mode: "0644", ...me },
    ...{ sha256: sha256("x"), bytes: async () => Buffer.from("x") },
  });
  /** @returns the arguments of restorecon, one line for each run */
  async function labelled(...actions: readonly HostAction[]): Promise<string[]> {
    for (const { script, payload } of commandsFor(actions)) {
      const input = Buffer.from((await payload?.()) ?? []);
      const env = { PATH: `${base}/bin:${process.env.PATH}`, LC_ALL: "C" };
      const ran = spawnSync("sh", ["-c", `user_id=$(id -u)\numask 077\n${script}`], { input, env, encoding: "utf8" });
      expect(ran).toMatchObject({ status: 0, stderr: "" });
    }
    const log = await readFile(join(base, "log"), "utf8").catch(() => "");
    return log.split("\n").filter((line) => line !== "");
  }
  const everything = (): HostAction[] => [
    { do: "make-directory", path: join(base, "data"), mode: "0700", ...me },
    { do: "make-directory", path: join(base, "trust"), mode: "0755", ...me },
    ...[file("unit"), file("env")],
    { do: "make-key", path: join(base, "trust/key"), algorithm: "ecdsa-p256", ...me, csr: () => undefined },
    { do: "move-aside", path: join(base, "old"), to: join(base, "new") },
  ];

  test("are restored on all new files and folders, once for each batch, when SELinux is enabled", async () => {
    await tool("selinuxenabled", "exit 0");
    await tool("restorecon", `echo "$*" >> ${base}/log; exit 1`);
    expect(await labelled(...everything())).toEqual([
      `-R -- ${base}/data ${base}/trust`,
      `-R -- ${base}/unit ${base}/env`,
      `-R -- ${base}/trust/key`,
      `-R -- ${base}/new`,
    ]);
  });

  test("of a container's directory stay, and restored data gets them before it moves in", async () => {
    await tool("selinuxenabled", "exit 0");
    await tool("restorecon", `echo "restorecon $*" >> ${base}/log`);
    await tool("chcon", `echo "chcon $1 $2 in $(pwd -P): $(ls "$4")" >> ${base}/log`);
    const label = "system_u:object_r:container_file_t:s0:c1,c2";
    await tool("stat", `case $* in *%C*) echo ${label} ;; *) PATH=\${PATH#*:} exec stat "$@" ;; esac`);
    await mkdir(join(base, "staged/new/member"), { recursive: true });
    const paths = { path: join(base, "old"), staged: join(base, "staged"), aside: join(base, "aside") };
    expect(await labelled({ do: "exchange-data", ...paths, ...me })).toEqual([
      `chcon -hR --reference=. in ${base}/old: member`,
    ]);
  });

  test("are not changed when SELinux is disabled", async () => {
    await tool("selinuxenabled", "exit 1");
    await tool("restorecon", `echo "$*" >> ${base}/log`);
    expect(await labelled(...everything())).toEqual([]);
  });

  test("are not changed on a host without SELinux tools", async () => {
    expect(await labelled(...everything())).toEqual([]);
  });
});
