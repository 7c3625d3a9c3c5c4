/** Runs the check, and does what its steps say, from their words alone. */
import { join } from "node:path";
import { expect } from "vitest";
import type { UpgradeCheck } from "../../src/index.ts";
import { answers } from "../cli/output.ts";
import { execute } from "../lab/execute.ts";
import { project } from "../lab/folders.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import type { HandCluster } from "./by-hand.ts";

/** @param version the new one. It and the members' own are on PATH. */
export function quorate({ folder, first }: HandCluster, version: string, ...args: string[]) {
  const env = {
    PATH: `${etcdFolder(version)}:${etcdFolder(first.version)}:/usr/bin:/bin`,
    HOME: folder,
    TMPDIR: folder,
    QUORATE_FIND: "on",
  };
  const argv = [process.execPath, join(project, "dist/cli/main.js"), "upgrade", "--check", ...args];
  return execute(argv, { cwd: folder, env });
}

export async function check(cluster: HandCluster, version: string, ...args: string[]) {
  const target = args.length > 0 ? args : ["--here", String(cluster.first.pid)];
  const { code, stdout, stderr } = await quorate(cluster, version, "--json", ...target);
  expect(stdout, stderr).toContain('"verdict"');
  answers.upgrade.parse(JSON.parse(stdout));
  return { code, stdout, ...(JSON.parse(stdout) as UpgradeCheck) };
}

export async function follow(cluster: HandCluster, { obstacles }: UpgradeCheck) {
  for (const { text, commands } of obstacles.flatMap(({ steps }) => steps)) {
    const named = cluster.members.filter(({ name }) => new RegExp(String.raw`\b${name}\b`).test(text));
    if (commands.length > 0) for (const argv of commands) await run(cluster, argv);
    else if (text.startsWith("restart ")) await cluster.restart(named);
    else if (text.startsWith("in the settings of ")) for (const member of named) edit(member, text);
    else if (text.startsWith("move the members to etcd 3.5.32"))
      expect(await cluster.upgrade("3.5.35")).toBeUndefined();
    else if (!text.startsWith("move them to the v3 API")) throw new Error(`nobody can follow: ${text}`);
  }
}

async function run({ first, folder }: HandCluster, argv: readonly string[]) {
  const env = { PATH: `${etcdFolder(first.version)}:/usr/bin:/bin` };
  const { code, stderr } = await execute([...argv], { cwd: folder, env });
  expect(code, `${argv.join(" ")}: ${stderr}`).toBe(0);
}

function edit({ flags, variables }: HandCluster["first"], text: string) {
  for (const [, verb, dashes, name = "", value = ""] of text.matchAll(/(set|remove) (--)?([\w-]+)(?:=(\S*[^\s,]))?/g)) {
    const settings = dashes === undefined ? variables : flags;
    if (verb === "set") settings[name] = value;
    else Reflect.deleteProperty(settings, name);
  }
}

/** Restarts with these flags; undefined removes one. */
export async function restartWith(cluster: HandCluster, change: Record<string, string | undefined>) {
  for (const { flags } of cluster.members)
    for (const [name, value] of Object.entries(change)) {
      if (value === undefined) Reflect.deleteProperty(flags, name);
      else flags[name] = value;
    }
  await cluster.restart();
}
