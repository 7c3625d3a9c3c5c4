/** Finds the cluster files that the settings name, and reads them. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { asHealed, replacementsPath } from "../../adapters/records/healing.ts";
import { inspectFile, type FileState } from "../../cluster-file/file-context.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { readConnectionText } from "../../cluster-file/load-connection.ts";
import { readNamed } from "../../cluster-file/load.ts";
import { decodeText } from "../../cluster-file/text/document.ts";
import { largestFile } from "../../cluster-file/text/named-file.ts";
import { readStart } from "../../base/files/bounded-file.ts";
import type { MonitorOptions } from "./monitor.ts";

export interface ClusterFile {
  /** A Spec, with the replacements of healing, unless the file has only endpoints. */
  readonly connection: Connection;
  readonly text: string;
  /** What was found at the paths that it names. */
  readonly named: Readonly<Record<string, FileState>>;
}

/**
 * The path itself; or for a folder, its YAML files that have `members`, `endpoints`, `kube` or `container`, and the `cluster.yaml` of its
 * subfolders.
 * @param known files that were found before; they count whatever their content is now
 * @param wasValid the same for files that an earlier process has observed
 */
export function clusterFilesAt(
  path: string,
  known: ReadonlySet<string>,
  wasValid: (file: string) => boolean = () => false,
): string[] {
  let names: string[];
  try {
    names = readdirSync(path).filter((name) => !name.startsWith("."));
  } catch {
    // The clusters of a folder that cannot be read stay, and report why their files cannot be read.
    const inside = [...known].filter((file) => file.startsWith(`${path}/`));
    return inside.length > 0 ? inside : [path];
  }
  return names
    .sort()
    .map((name) => (/\.ya?ml$/.test(name) ? join(path, name) : join(path, name, "cluster.yaml")))
    .filter((file) => existsSync(file) && (known.has(file) || mayBeClusterFile(file) || wasValid(file)));
}

function mayBeClusterFile(file: string): boolean {
  try {
    return (
      basename(file) === "cluster.yaml" ||
      /(^|[{,]\s*)["']?(members|endpoints|kube|container)["']?\s*:/m.test(
        readStart(file, largestFile)
          .toString()
          .replace(/^\uFEFF/, ""),
      )
    );
  } catch {
    return true;
  }
}

/** Changes whenever the file does, or the record of its replacements. */
export function stampsOf(file: string, loaded: ClusterFile | undefined): string {
  const records = loaded && specBehind(loaded.connection)?.stateDir;
  return [file, ...(records === undefined ? [] : [replacementsPath(records)])].map(stampOf).join();
}

export function isSameCluster(one: ClusterFile, other: ClusterFile | undefined): boolean {
  const replaced = ({ connection }: ClusterFile): string => JSON.stringify(specBehind(connection)?.replacements ?? []);
  return one.text === other?.text && replaced(one) === replaced(other);
}

function stampOf(file: string): string {
  try {
    const { ino, size, ctimeMs } = statSync(file);
    return `${ino} ${size} ${ctimeMs}`;
  } catch {
    return "unreadable";
  }
}

/** @throws QuorateError E_NO_FILE; QuorateErrors with every problem of the file */
export function readClusterFile(file: string, { cwd, env }: Pick<MonitorOptions, "cwd" | "env">): ClusterFile {
  const text = decodeText(readNamed(cwd, file), file);
  const named: Record<string, FileState> = {};
  const inspect = (path: string): FileState => (named[path] = inspectFile(path));
  const { connection } = readConnectionText(text, { file, cwd, env, inspect });
  return { text, named, connection: asHealed({ ...connection, words: fileWords(file, cwd) }) };
}

/** What an advised command needs to find the file. Notifications are read elsewhere, so the path is whole. */
export const fileWords = (file: string, cwd: string): string[] =>
  resolve(cwd, file) === resolve(cwd, "cluster.yaml") ? [] : ["-f", resolve(cwd, file)];
