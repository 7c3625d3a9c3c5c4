/** Makes a host of the lab the operator's machine. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { must } from "./execute.ts";
import { project } from "./folders.ts";
import type { LabHost } from "./host.ts";

/** What Node needs beyond the libraries of a minimal host. The lab's hosts lack it, so the executable is tried without. */
export async function libatomicOfNode(): Promise<string> {
  const libraries = await must(["ldd", process.execPath]);
  const path = /libatomic\.so\.1 => (\S+)/.exec(libraries)?.[1];
  if (path === undefined) throw new Error(`this Node does not use libatomic:\n${libraries}`);
  return path;
}

/** Copies Node, quorate and, by default, etcd 3.5.30 to /opt/quorate. @returns the command that runs quorate there */
export async function installQuorate(host: LabHost, { withEtcd = true, version = "3.5.30" } = {}): Promise<string> {
  const folder = join(host.root, "opt/quorate");
  await mkdir(folder);
  const ofPackage = ["dist", "schema", "package.json"].map((name) => join(project, name));
  const programs = [process.execPath, ...ofPackage, ...(withEtcd ? [etcdFolder(version)] : [])];
  await must(["cp", "-rL", ...programs, folder]);
  await must(["cp", "-L", await libatomicOfNode(), join(host.root, "usr/lib")]);
  await host.must("chmod -R a+rX /opt/quorate");
  return "/opt/quorate/node /opt/quorate/dist/cli/main.js";
}
