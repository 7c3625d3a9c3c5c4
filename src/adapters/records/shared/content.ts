/** What the operators of a cluster share through its hosts, and its text in a file. Nothing in it is secret. */
import * as z from "zod/mini";
import { jsonIn } from "../../../base/files/json.ts";
import { parseRecord, recordText } from "../../../base/files/record-format.ts";
import type { Signature } from "../../pki/operator-signature.ts";
import { reasons } from "../../pki/revocation-record.ts";
import type { AccessEntry } from "./shared-records.ts";

/** A name becomes part of a path. */
const name = z.string().check(z.regex(/^[A-Za-z0-9_][^/\p{Cc}]{0,127}$/u));
const line = z.string().check(z.maxLength(512));

const accessShape = z.object({
  at: z.iso.datetime(),
  action: z.enum(["issued", "revoked", "refused", "exported", "changed-ca"]),
  name: line,
  operator: line,
  machine: line,
  serial: z.optional(line),
  detail: z.optional(line),
});

const certificateShape = z.object({
  /** operator: quorate's own on some machine, unless that is a person's. */
  kind: z.enum(["client", "member", "operator"]),
  name,
  pem: z.string(),
});

export const contentShape = z.object({
  cluster: z.string(),
  certificates: z.array(certificateShape),
  /** The newest CRL, in base64. */
  crl: z.optional(z.base64()),
  /** SHA-256 of the CRLs before it. */
  earlierCrls: z.array(z.string()),
  /** Names and ends for the serials on the CRL. */
  revoked: z.array(
    z.object({ serial: line, name: line, reason: z.enum(reasons), at: line, ends: z.exactOptional(line) }),
  ),
  /** The word of each CA for its successor. */
  endorsements: z.array(z.object({ ca: z.string(), word: z.string() })),
  access: z.array(accessShape),
  /** By the name of the record. The higher generation wins. */
  values: z.record(z.string(), z.object({ generation: z.number(), value: z.unknown() })),
});

export type SharedContent = z.infer<typeof contentShape>;
export type SharedCertificate = z.infer<typeof certificateShape>;

export const noContent = (cluster: string): SharedContent => ({
  cluster,
  certificates: [],
  earlierCrls: [],
  revoked: [],
  endorsements: [],
  access: [],
  values: {},
});

/** The file on a host: the content in its first line, and the signature of that line in the second. */
export interface SharedFile {
  readonly line: string;
  readonly content: SharedContent;
  readonly signature: Signature | undefined;
}

const signatureShape = z.object({ signer: z.string(), signature: z.base64() });

export const contentLine = (content: SharedContent): string => recordText("shared.json", content).trimEnd();

export const fileText = (line: string, signature: Signature | undefined): string =>
  signature === undefined ? `${line}\n` : `${line}\n${JSON.stringify(signature)}\n`;

/** @returns undefined when the text is no such file @throws QuorateError E_RECORD_FORMAT */
export function parseSharedFile(text: string): SharedFile | undefined {
  const [first = "", second = ""] = text.split("\n");
  const content = contentShape.safeParse(parseRecord("shared.json", first).value).data;
  return content && { line: first, content, signature: signatureShape.safeParse(jsonIn(second)).data };
}

/** Oldest first, and each once. */
export function joinAccess(...lists: readonly (readonly AccessEntry[])[]): AccessEntry[] {
  const keyOf = ({ at, action, name: what, serial, machine }: AccessEntry): string =>
    JSON.stringify([at, action, what, serial, machine]);
  const entries = new Map(lists.flat().map((entry) => [keyOf(entry), accessShape.parse(entry)]));
  return [...entries].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, entry]) => entry);
}
