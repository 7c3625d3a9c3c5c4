/** Three local members that quorate has created from a cluster file. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { LocalOperator } from "../../../cli/quorate.ts";
import { said } from "../../../support/ended.ts";
import { until } from "../../../lab/execute.ts";
import { localShell } from "../shell.ts";
import type { Scene, Setting } from "../trial.ts";
import { value } from "./members.ts";

export interface FileCluster {
  readonly operator: LocalOperator;
  /** It is repaired when every member has the first key. */
  readonly scene: Scene;
  etcdctl(args: string): ReturnType<Scene["shell"]>;
  dataOf(name: string): string;
  logOf(name: string): string;
  pidOf(name: string): number;
  /** Resolves when the process has ended. */
  signal(name: string, signal: NodeJS.Signals): Promise<void>;
}

export async function fileCluster({ version, atEnd }: Setting): Promise<FileCluster> {
  const operator = new LocalOperator();
  atEnd(() => operator.leave());
  await operator.init(version);
  const up = await operator.quorate("up", "--yes");
  expect(up.code, said(up)).toBe(0);
  const shell = localShell(operator.folder, version, { QUORATE_CACHE: operator.env.QUORATE_CACHE });
  const { stdout: variables } = await operator.quorate("export", "etcdctl");
  const etcdctl: FileCluster["etcdctl"] = (args) => shell(`${variables}\netcdctl ${args}`);
  expect((await etcdctl(`put key-0 ${value}`)).code).toBe(0);
  const folderOf = (name: string): string => join(operator.folder, ".quorate", "trial", "members", name);
  const pidOf = (name: string): number =>
    Number.parseInt(readFileSync(join(folderOf(name), "state", "etcd.pid"), "utf8"));
  const each = `all=$ETCDCTL_ENDPOINTS; for one in $(echo "$all" | tr , ' '); do
    ETCDCTL_ENDPOINTS=$one etcdctl --command-timeout=2s get key-0 --print-value-only; done`;
  return {
    operator,
    etcdctl,
    pidOf,
    dataOf: (name) => join(folderOf(name), "data"),
    logOf: (name) => join(folderOf(name), "state", "etcd.log"),
    async signal(name, signal) {
      const pid = pidOf(name);
      process.kill(pid, signal);
      await until(`${name} ends`, 60_000, () => !existsSync(`/proc/${pid}/exe`));
    },
    scene: {
      shell,
      looks: { file: [] },
      isRepaired: async () => (await shell(`${variables}\n${each}`)).stdout === `${value}\n`.repeat(3),
    },
  };
}
