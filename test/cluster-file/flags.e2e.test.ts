import { execFile } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { everyFlag, flagsOf } from "../../src/cluster-file/flags/lines.ts";
import { etcdFolder, everyVersion } from "../support/etcd-binaries.ts";

/** No version has the second flag, so that etcd always exits before it starts. */
function outputOf(etcd: string, flag: string): Promise<string> {
  return new Promise((resolve) => {
    execFile(etcd, [`--${flag}=x`, "--no-such-flag=x"], { timeout: 20_000 }, (_error, stdout, stderr) =>
      resolve(stdout + stderr),
    );
  });
}

test.each(everyVersion)("etcd %s has exactly the flags that quorate lists for it", async (version) => {
  const etcd = join(etcdFolder(version), "etcd");
  const has: string[] = [];
  for (const flag of everyFlag) {
    const output = await outputOf(etcd, flag);
    expect(output).toMatch(/flag provided but not defined|invalid|parse error/);
    if (!output.includes(`flag provided but not defined: -${flag}\n`)) has.push(flag);
  }
  expect(has.sort()).toEqual([...flagsOf(version)].sort());
});

test.each(everyVersion)("quorate knows every flag that etcd %s lists in its help", async (version) => {
  const help = await new Promise<string>((resolve) =>
    execFile(join(etcdFolder(version), "etcd"), ["--help"], (_error, stdout, stderr) => resolve(stdout + stderr)),
  );
  const listed = [...help.matchAll(/^ +--([a-z0-9-]+) /gm)].map(([, name]) => name ?? "");
  expect(listed.length).toBeGreaterThan(70);
  const unknown = listed.filter((name) => !flagsOf(version).includes(name) && name !== "version" && name !== "help");
  // The help of 3.7 still lists flags that the program refuses.
  for (const flag of unknown)
    expect(await outputOf(join(etcdFolder(version), "etcd"), flag)).toContain(`not defined: -${flag}\n`);
});
