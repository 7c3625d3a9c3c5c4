/** What an export for one person has. It lists what is allowed, so a new kind of secret stays out by itself. */
import { posix, relative } from "node:path";
import { personFile } from "../../cluster-file/personal-records.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { MemberCertificate } from "../pki/issued-members.ts";
import { generationOf, type SetFiles } from "../pki/sets.ts";
import type { RecordsEntry } from "./bundle.ts";
import { isCaKey, withoutCaKeys } from "./ca-keys.ts";

const allowed: readonly RegExp[] = [
  /^(formed|version|roster|places|unexpected|drills|rehearsals|notes)\.json$/,
  /^(exports|clients|users|replacements|paused|shared|applied)\.json$/,
  /^runs\/[^/]+\.jsonl$/,
  /^signing\/(key\.pem|[^/]+\.pub)$/,
  /^pki\/(supplied-)?ca(-\d+)?\.pem$/,
  /^pki\/(cas\.json|peer-names\.json|revoked\.json|revoked\.crl)$/,
  /^pki\/clients\/[^/]+\/(live|(shared-)?[0-9a-f]+\/(ca|client)\.pem)$/,
];

export interface PersonalParts {
  readonly name: string;
  /** The person's certificate and key, which become those of the importing machine. */
  readonly own: SetFiles;
  /** All that members have had, without their keys. */
  readonly ofMembers: readonly MemberCertificate[];
  readonly withCaKey: boolean;
}

/** @param all every file of the records */
export function personalEntries(
  spec: Spec,
  all: readonly RecordsEntry[],
  { name, own, ofMembers, withCaKey }: PersonalParts,
): RecordsEntry[] {
  const suppliedCa = spec.tls?.ca.kind === "given" ? relative(spec.stateDir, spec.tls.ca.cert) : undefined;
  const isAllowed = (entry: RecordsEntry): boolean =>
    entry.path === suppliedCa || isCaKey(spec, entry) || allowed.some((pattern) => pattern.test(entry.path));
  const taken = all.filter(isAllowed);
  return [
    ...(withCaKey ? taken : withoutCaKeys(spec, taken)),
    ...issuedEntries(ofMembers),
    ...ownEntries(own),
    textEntry(personFile, `${name}\n`),
  ];
}

function issuedEntries(certificates: readonly MemberCertificate[]): RecordsEntry[] {
  return [...new Set(certificates.map(({ name }) => name))].map((member) => {
    const pems = new Set(certificates.filter(({ name }) => name === member).map(({ leaf }) => leaf.toString()));
    return textEntry(`pki/issued-${member}.pem`, [...pems].join(""));
  });
}

function ownEntries(files: SetFiles): RecordsEntry[] {
  const generation = generationOf(files);
  return [
    ...Object.entries(files).map(([name, text]) => textEntry(posix.join("pki/client", generation, name), text)),
    { path: "pki/client/live", link: generation },
  ];
}

const textEntry = (path: string, text: string): RecordsEntry => ({
  path,
  base64: Buffer.from(text).toString("base64"),
});
