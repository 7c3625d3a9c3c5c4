/** Export an operator's records of one cluster as one encrypted file. */
import { readdir, readFile, readlink } from "node:fs/promises";
import { hostname, userInfo } from "node:os";
import { dirname, join, posix, relative } from "node:path";
import { replaceFile, temporaryNames } from "../../base/files/durable-file.js";
import { ignoreFileInGit } from "../../base/files/git-ignore.js";
import { ifThere } from "../../base/files/if-there.js";
import { QuorateError } from "../../base/errors/errors.js";
import { backupOf, defaultVault } from "../../cluster-file/backup-spec.js";
import type { Spec } from "../../cluster-file/spec.js";
import { platformKeeps } from "../../platforms/of-cluster.js";
import { pkiFolder } from "../../adapters/pki/files.js";
import { removeStrayKeys } from "../../adapters/pki/stray-keys.js";
import { bundleText, type RecordsEntry } from "../../adapters/records/bundle.js";
import { isCaKey, withoutCaKeys } from "../../adapters/records/ca-keys.js";
import { seal, type Lock } from "../../adapters/records/seal.js";

export interface ExportOptions {
  readonly lock: Lock;
  /** Leave out the private keys of the cluster's own CAs: the recipient can operate, but not sign. */
  readonly withoutCaKey: boolean;
  /** Milliseconds since the epoch. */
  readonly now: number;
  /** Absolute path of the file to write, mode 0600; undefined: nothing is written, only the text is returned. */
  readonly path?: string;
}

export interface Exported {
  /** The encrypted file: age v1, ASCII armor. */
  readonly text: string;
  readonly entries: number;
  readonly hasCaKey: boolean;
  /** Files that the cluster file names but the export does not include; relative if they are below its folder. */
  readonly outside: readonly string[];
}

/** @throws QuorateError E_STATE_ABSENT when there are no records of the cluster here, E_USAGE */
export async function exportRecords(spec: Spec, { lock, withoutCaKey, now, path }: ExportOptions): Promise<Exported> {
  const vaults = backupOf(spec).to.flatMap(({ kind, path }) =>
    kind === "folder" ? relative(spec.stateDir, path) : [],
  );
  await removeStrayKeys(pkiFolder(spec));
  const all = await entriesBelow(spec.stateDir, "", [...left, ...vaults]);
  if (all.length === 0)
    throw new QuorateError("E_STATE_ABSENT", `there are no records of ${spec.name} in ${spec.stateDir}`, {
      where: spec.stateDir,
    });
  const entries = withoutCaKey ? withoutCaKeys(spec, all) : all;
  const hasCaKey = entries.some((entry) => isCaKey(spec, entry));
  const bundle = {
    format: "quorate-state-1" as const,
    cluster: spec.name,
    exportedAt: new Date(now).toISOString(),
    exportedBy: `${userInfo().username}@${hostname()}`,
    clusterFile: await readFile(spec.file, "utf8"),
    ...{ hasCaKey, entries },
  };
  const text = await seal(bundleText(bundle), lock);
  if (path !== undefined) {
    await ignoreFileInGit(path);
    await replaceFile(path, text);
  }
  return { text, entries: entries.length, hasCaKey, outside: filesOutside(spec) };
}

/** Not exported: data of local members, programs, snapshots and vaults, which are large, and notes about vaults. */
const left = ["members", "bin", "snapshots", defaultVault, "backup-notes"];

async function entriesBelow(root: string, folder: string, except: readonly string[]): Promise<RecordsEntry[]> {
  const found = (await ifThere(readdir(join(root, folder), { withFileTypes: true }))) ?? [];
  const entries: RecordsEntry[] = [];
  for (const item of found.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const path = posix.join(folder, item.name);
    if (temporaryNames.test(item.name) || except.includes(path)) continue;
    if (item.isDirectory()) entries.push(...(await entriesBelow(root, path, except)));
    else if (item.isSymbolicLink()) entries.push({ path, link: await readlink(join(root, path)) });
    else if (item.isFile()) entries.push({ path, base64: (await readFile(join(root, path))).toString("base64") });
  }
  return entries;
}

function filesOutside(spec: Spec): readonly string[] {
  const { file, members, backup } = spec;
  // The login at kubeadm's etcd is in the records, and the cluster file does not name it.
  const tls = platformKeeps(spec, "certificates") ? undefined : spec.tls;
  const ca = tls?.ca.kind === "given" ? [tls.ca] : [];
  const pairs = [...ca, tls?.peerCa, ...Object.values(tls?.supplied ?? {}), tls?.suppliedClient];
  const identities = members.map(({ host }) => (host.kind === "ssh" ? host.identity : undefined));
  const ofBackups = [backup?.identity, backup?.passphraseFile, ...(backup?.trust ?? [])];
  const named = [...pairs.flatMap((pair) => [pair?.cert, pair?.key]), ...identities, ...ofBackups];
  return [...new Set(named)].flatMap((path) => {
    if (path === undefined) return [];
    const near = relative(dirname(file), path);
    return [near.startsWith("..") ? path : near];
  });
}
