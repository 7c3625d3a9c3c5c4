/** Kubernetes' objects in listings. */
import type { KeyState } from "../data/keys/differences.ts";
import { keyText } from "../data/keys/key-text.ts";
import type { StoredForm } from "../data/kubernetes/decode/stored-form.ts";
import type { ObjectKey } from "../data/kubernetes/object-key.ts";
import { size } from "./size.ts";
import type { Style } from "./style.ts";

export interface KindTotal {
  readonly objects: number;
  readonly bytes: number;
}

const row = (first: string, second: string, name: string): string =>
  `${first.padStart(8)} ${second.padStart(10)}  ${name}`;

export const objectHeading: string = row("SIZE", "MODIFIED", "KEY");

export function objectLine(
  key: Uint8Array,
  { bytes, modRevision }: KeyState,
  stored: StoredForm,
  style: Style,
): string {
  const line = row(size(bytes), String(modRevision), keyText(key));
  const below = (remark: string): string => `${line}\n${style.dim(row("", "", `  ${remark}`))}`;
  if (stored.form === "encrypted") return below(`encrypted by ${stored.provider} with the key ${stored.keyName}`);
  return stored.form === "unknown" ? below(`not decoded: ${stored.reason}`) : line;
}

export function kindLines(totals: ReadonlyMap<string, KindTotal>, style: Style): string[] {
  const lineOf = (name: string, { objects, bytes }: KindTotal): string => row(size(bytes), String(objects), name);
  const sum = (field: keyof KindTotal): number => [...totals.values()].reduce((all, one) => all + one[field], 0);
  return [
    style.dim(row("SIZE", "OBJECTS", "KIND")),
    ...[...totals].map(([resource, total]) => lineOf(keyText(Buffer.from(resource)), total)),
    lineOf("(total)", { objects: sum("objects"), bytes: sum("bytes") }),
  ];
}

export const objectKeyJson = ({ resource, namespace, name }: ObjectKey): object => ({
  resource,
  namespace: namespace ?? null,
  name,
});

export const storedFormJson = (stored: StoredForm): object => ({
  encryption: stored.form === "encrypted" ? { provider: stored.provider, keyName: stored.keyName } : null,
  problem: stored.form === "unknown" ? stored.reason : null,
});
