/** Import an operator's records of one cluster from an encrypted file. */
import { existsSync } from "node:fs";
import { lstat, mkdir, readdir, rename, rm, symlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import { makeRecordsFolder, replaceFile, syncFolder, temporaryName, writeNew } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { inspectIfThere, type FileState } from "../../cluster-file/file-context.ts";
import { parseSpec, readNamed } from "../../cluster-file/load.ts";
import { decodeText } from "../../cluster-file/text/document.ts";
import { parseBundle, type RecordsBundle } from "../../adapters/records/bundle.ts";
import { unseal, type Key } from "../../adapters/records/seal.ts";
import { ownCertificateIn, personIn } from "../../adapters/pki/person.ts";
import { parseCertificate } from "../../base/tls/parse.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { carryOver } from "./carry-over.ts";
import { noteImportedFile } from "../run/applied/notice-file.ts";

export interface ImportOptions {
  readonly content: Uint8Array;
  /** The state file's name, for errors. */
  readonly where: string;
  readonly key: Key;
  /** Absolute path of the cluster file, which is written if it does not exist. */
  readonly clusterFile: string;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly replace: boolean;
  /** Milliseconds since the epoch. */
  readonly now: number;
}

export interface Imported {
  readonly cluster: string;
  readonly exportedAt: string;
  readonly exportedBy: string;
  readonly stateDir: string;
  readonly movedTo: string | undefined;
  readonly hasCaKey: boolean;
  /** The name in this machine's certificate, if the export was made for a person. */
  readonly person?: string;
  readonly wroteClusterFile: boolean;
  readonly clusterFileDiffers: boolean;
  /** Absolute paths that the cluster file names, and that this machine does not have. */
  readonly missing: readonly string[];
}

/** @throws QuorateError E_STATE_FILE, E_STATE_SEALED, E_STATE_EXISTS; QuorateErrors for an invalid cluster file */
export async function importRecords(options: ImportOptions): Promise<Imported> {
  const { where, clusterFile, cwd, env } = options;
  const bundle = parseBundle(await unseal(options.content, where, options.key), where);
  const here = existsSync(clusterFile) ? readClusterText(cwd, clusterFile) : undefined;
  const named = new Set<string>();
  function inspect(path: string): FileState {
    named.add(path);
    return inspectIfThere(path);
  }
  const spec = parseSpec(here ?? bundle.clusterFile, { file: clusterFile, cwd, env, inspect });
  if (spec.name !== bundle.cluster)
    throw new QuorateError("E_STATE_FILE", `${where} belongs to a different cluster than ${clusterFile}`, {
      where,
      expected: spec.name,
      found: bundle.cluster,
      next: "import it in another directory, or name its cluster file with --file",
    });
  const { stateDir } = spec;
  const movedTo = await placeRecords(bundle, spec, options);
  const person = personIn(certificateIn(bundle));
  const { ca, peerCa } = spec.tls ?? {};
  const withheld = person?.hasCaKey === false ? [ca?.kind === "given" ? ca.key : undefined, peerCa?.key] : [];
  if (here === undefined) await replaceFile(clusterFile, bundle.clusterFile, 0o644);
  await noteImportedFile(here ?? bundle.clusterFile, spec, env);
  const { cluster, exportedAt, exportedBy, hasCaKey } = bundle;
  return {
    ...{ cluster, exportedAt, exportedBy, stateDir, movedTo, hasCaKey },
    ...(person !== undefined && { person: person.name }),
    wroteClusterFile: here === undefined,
    clusterFileDiffers: here !== undefined && here !== bundle.clusterFile.replace(/^\uFEFF/, ""),
    missing: [...named].filter((path) => !existsSync(path) && !withheld.includes(path)),
  };
}

const readClusterText = (cwd: string, file: string): string => decodeText(readNamed(cwd, file), file);

/**
 * Put the records on this machine, completely or not at all.
 * @param replace move existing records aside, to a name with the time
 * @returns where existing records were moved to; undefined when there were none
 * @throws QuorateError E_STATE_EXISTS
 */
async function placeRecords(
  bundle: RecordsBundle,
  spec: Spec,
  { replace, now }: { readonly replace: boolean; readonly now: number },
): Promise<string | undefined> {
  const { stateDir } = spec;
  const there = (await ifThere(readdir(stateDir))) ?? [];
  const isThere = there.length > 0;
  if (there.includes("members"))
    throw new QuorateError("E_STATE_EXISTS", `members of this machine keep their data in ${stateDir}`, {
      where: stateDir,
      next: `import into another directory; or, once that cluster is destroyed, move the old data that stays in ${join(stateDir, "members")} away`,
    });
  if (isThere && !replace && !isUpdate(bundle, spec))
    throw new QuorateError("E_STATE_EXISTS", `there are records of ${bundle.cluster} in ${stateDir} already`, {
      where: stateDir,
      next: "check whether the records in that directory are newer than the state file; to import the file anyway, add --replace, which moves the existing records aside and deletes nothing",
    });
  await mkdir(dirname(stateDir), { recursive: true, mode: 0o700 });
  const fresh = temporaryName(stateDir);
  try {
    await writeAll(bundle, fresh);
    if (isThere) await carryOver(spec, fresh);
    const movedTo = isThere ? `${stateDir}.replaced-${new Date(now).toISOString().replace(/[:.]/g, "-")}` : undefined;
    if (isThere) await makeRecordsFolder(stateDir);
    if (movedTo === undefined) await rm(stateDir, { recursive: true, force: true });
    else await rename(stateDir, movedTo);
    await rename(fresh, stateDir);
    await makeRecordsFolder(stateDir);
    await syncFolder(dirname(stateDir));
    return movedTo;
  } finally {
    await rm(fresh, { recursive: true, force: true });
  }
}

/** A later certificate for the person whose records are here. The CA's key is moved aside only on request. */
function isUpdate(bundle: RecordsBundle, spec: Spec): boolean {
  const [present = "", next = ""] = [ownCertificateIn(spec), certificateIn(bundle)];
  const person = personIn(present);
  if (person === undefined || person.hasCaKey || person.name !== personIn(next)?.name) return false;
  const startOf = (pem: string): number => Date.parse(parseCertificate(pem).validFrom);
  return next !== present && startOf(next) >= startOf(present);
}

/** The certificate with which the imported records connect, in PEM. */
function certificateIn({ entries }: RecordsBundle): string | undefined {
  const live = entries.find(({ path }) => path === "pki/client/live");
  const file = live && "link" in live && entries.find(({ path }) => path === `pki/client/${live.link}/root.pem`);
  return file && "base64" in file ? Buffer.from(file.base64, "base64").toString() : undefined;
}

async function writeAll({ entries }: RecordsBundle, folder: string): Promise<void> {
  await mkdir(folder, { mode: 0o700 });
  await makeRecordsFolder(folder);
  // That file is about the other machine's work tree.
  for (const entry of entries.filter(({ path }) => path !== ".gitignore")) {
    const path = join(folder, entry.path);
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    await refuseLinksAbove(folder, entry.path);
    if ("link" in entry) await symlink(entry.link, path);
    else await writeNew(path, Buffer.from(entry.base64, "base64"));
  }
  await syncFolder(folder);
}

/** An earlier entry may be a link. Refuse to write through it. */
async function refuseLinksAbove(root: string, path: string): Promise<void> {
  for (let folder = dirname(path); folder !== "."; folder = dirname(folder)) {
    if ((await lstat(join(root, folder))).isSymbolicLink())
      throw new QuorateError("E_STATE_FILE", `the path of the entry ${JSON.stringify(path)} contains a symbolic link`, {
        where: path,
      });
  }
}
