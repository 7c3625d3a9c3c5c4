/** Export an operator's records of one cluster as one encrypted file. */
import { readdir, readFile, readlink, rm, stat } from "node:fs/promises";
import { dirname, join, posix, relative } from "node:path";
import { replaceFile, temporaryName, temporaryNames, writeNew } from "../../base/files/durable-file.ts";
import { ignoreFileInGit } from "../../base/files/git-ignore.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { defaultVault } from "../../cluster-file/backup-spec.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import { pkiFolder } from "../../adapters/pki/files.ts";
import { removeStrayKeys } from "../../adapters/pki/stray-keys.ts";
import { bundleText, type RecordsEntry } from "../../adapters/records/bundle.ts";
import { isCaKey, withoutCaKeys } from "../../adapters/records/ca-keys.ts";
import { entriesWithoutHashes } from "../../adapters/records/exported-entries.ts";
import { personalEntries } from "../../adapters/records/personal-entries.ts";
import { encrypterFor, seal, type Lock } from "../../adapters/records/seal.ts";
import type { AuthorityOptions } from "../../adapters/pki/ca.ts";
import { actorOf } from "../../world/actor.ts";
import type { Context } from "../connect/context.ts";
import { withCurrentFile } from "../run/applied/applied-values.ts";
import type { AccessNote } from "../run/share-records.ts";
import { vaultsInRecords } from "./carry-over.ts";
import { demandPersonalCertificates, personalParts, type PersonalCertificate } from "./personal-export.ts";

export interface ExportOptions extends Pick<AuthorityOptions, "passphrase" | "warn"> {
  readonly lock: Lock;
  /** Leave out the private keys of the cluster's own CAs: the recipient can operate, but not sign. */
  readonly withoutCaKey?: boolean | undefined;
  /** The person or runner who gets a certificate of their own, and no other key that opens etcd. */
  readonly for?: string | undefined;
  /** With `for`: include the CA's key. */
  readonly withCaKey?: boolean | undefined;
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
  /** The certificate that was issued; only with `for`. */
  readonly person?: PersonalCertificate;
}

/** `quorate state export`: the records as the hosts have them now. The hosts' access log gets the export. */
export async function exportState(given: Context, options: ExportOptions): Promise<Exported> {
  const spec = await given.readSpec();
  const notes = ({ hasCaKey }: Exported): AccessNote[] => [
    { action: "exported", name: options.for ?? "records", detail: `${hasCaKey ? "with" : "without"} the CA's key` },
  ];
  return withCurrentFile(given, { signs: options.for !== undefined, notes }, async (context) =>
    exportRecords(spec, options, context.isAppliedFile && (await context.readText())),
  );
}

/**
 * @param clusterFile the text to hand over in place of this machine's
 * @throws QuorateError E_STATE_ABSENT when there are no records of the cluster here, E_USAGE; with `for` also
 * E_CLIENT_NAME, E_CA_KEY_ABSENT and E_CA_PASSPHRASE
 */
export async function exportRecords(spec: Spec, options: ExportOptions, clusterFile?: string): Promise<Exported> {
  const { lock, now, path } = options;
  checkExportOptions(spec, options);
  await removeStrayKeys(pkiFolder(spec));
  const all = await entriesOf(spec);
  if (all.length === 0)
    throw new QuorateError("E_STATE_ABSENT", `there are no records of ${spec.name} in ${spec.stateDir}`, {
      where: spec.stateDir,
    });
  const personal = options.for === undefined ? undefined : await forPerson(spec, options.for, options);
  const entries = personal?.entries ?? (options.withoutCaKey === true ? withoutCaKeys(spec, all) : all);
  const { operator, machine } = actorOf(spec);
  const hasCaKey = entries.some((entry) => isCaKey(spec, entry));
  const bundle = {
    format: "quorate-state-1" as const,
    cluster: spec.name,
    exportedAt: new Date(now).toISOString(),
    exportedBy: `${operator}@${machine}`,
    clusterFile: clusterFile ?? (await readFile(spec.file, "utf8")),
    ...{ hasCaKey, entries },
  };
  const text = await seal(bundleText(bundle), lock);
  if (path !== undefined) {
    await ignoreFileInGit(path);
    await replaceFile(path, text);
  }
  const outside = filesOutside(spec);
  return { text, entries: entries.length, hasCaKey, outside, ...(personal && { person: personal.certificate }) };
}

/** @throws QuorateError E_USAGE */
export function checkExportOptions(
  spec: Spec,
  options: Pick<ExportOptions, "for" | "withCaKey" | "withoutCaKey">,
): void {
  if (options.withCaKey === true && options.withoutCaKey === true)
    throw new QuorateError("E_USAGE", "--with-ca-key and --without-ca-key exclude each other");
  if (options.for !== undefined) demandPersonalCertificates(spec);
  else if (options.withCaKey === true)
    throw new QuorateError("E_USAGE", "--with-ca-key needs --for; without that, an export has every key");
}

async function forPerson(
  spec: Spec,
  name: string,
  { lock, path, now, withCaKey = false, passphrase, warn }: ExportOptions,
): Promise<{ readonly entries: RecordsEntry[]; readonly certificate: PersonalCertificate }> {
  // A certificate that nobody gets would end the wait of a change of the CA for this person.
  await encrypterFor(lock);
  if (path !== undefined) await demandWritable(path);
  const options = { passphrase, warn, clock: { now: () => now } };
  const { certificate, ...parts } = await personalParts(spec, { name, hasCaKey: withCaKey }, options);
  return { certificate, entries: personalEntries(spec, await entriesOf(spec), parts) };
}

async function demandWritable(path: string): Promise<void> {
  if ((await ifThere(stat(path)))?.isDirectory() === true) throw new QuorateError("E_USAGE", `${path} is a directory`);
  const trial = temporaryName(path);
  await writeNew(trial, "\n").finally(() => rm(trial, { force: true }));
}

const entriesOf = async (spec: Spec): Promise<RecordsEntry[]> =>
  entriesWithoutHashes(await entriesBelow(spec.stateDir, "", [...left, ...vaultsInRecords(spec)]));

/**
 * Not exported: data of local members, programs, snapshots and vaults, which are large; notes about vaults; and what this
 * machine's cluster file has had, since another machine's may be older.
 */
const left = ["members", "bin", "snapshots", defaultVault, "backup-notes", "seen.json"];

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
