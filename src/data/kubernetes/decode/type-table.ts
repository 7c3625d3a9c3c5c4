/** Kubernetes' messages, as scripts/import-kubernetes.mjs wrote them. The file is read at its first use. */
import { packageText } from "../../../base/files/package-file.ts";

/**
 * name: as in JSON; "" for a message whose fields are inlined. type: a scalar of protobuf, or a message.
 * flags: r repeated, m map with strings as keys, p pointer in Go, e `omitempty`, z `omitzero`.
 */
export type Field = readonly [name: string, type: string, flags: string];

export interface TypeTable {
  /** Of Kubernetes: "1.34". */
  readonly release: string;
  /** The message for "API-VERSION KIND". */
  readonly kinds: Readonly<Record<string, string>>;
  /** Each has its fields by number. */
  readonly messages: Readonly<Record<string, Readonly<Record<string, Field>>>>;
}

let table: TypeTable | undefined;

export const typeTable = (): TypeTable =>
  (table ??= JSON.parse(packageText("schema", "kubernetes-protobuf.json")) as TypeTable);

export const messageOf = (apiVersion: string, kind: string): string | undefined =>
  typeTable().kinds[`${apiVersion} ${kind}`];
