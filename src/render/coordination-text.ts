/** What a restore or a recovery does about leaders, locks and leases, as text. */
import { count } from "../base/errors/count.ts";
import { adviceWord } from "../base/errors/advice.ts";
import type { Coordination, StaleKey } from "../data/coordination/coordination.ts";
import type { Definition } from "../data/coordination/definitions.ts";
import type { SkippedKey } from "../data/coordination/live-writes.ts";
import { bytesField, keyText } from "../data/keys/key-text.ts";
import { hanging } from "./wrap.ts";
import { advisedCommand, type Invocation } from "../base/errors/advised-command.ts";

const mostNamed = 20;

function named(names: readonly string[]): string {
  const more = names.length > mostNamed ? ` and ${names.length - mostNamed} more, which --json names` : "";
  return `${names.slice(0, mostNamed).join(", ")}${more}`;
}

/** @returns one text for each reason, with its keys */
function byReason<T extends { readonly reason: string }>(keys: readonly T[], nameOf: (key: T) => string): string[] {
  const reasons = new Set(keys.map(({ reason }) => reason));
  return [...reasons].map((reason) => `${named(keys.filter((one) => one.reason === reason).map(nameOf))}: ${reason}`);
}

const staleName = ({ key, api }: Pick<StaleKey, "key" | "api">): string => (api === "v2" ? `${key} (v2)` : key);

const locksText = (locks: readonly string[]): string =>
  `${named(locks)}: the holders of that time have these again. Restart every client that has taken or released a lock since`;

export const unlistedLeases =
  "Since writes may be lost, leases and locks may be those of the past. They are not listed, because the database stays on its host. Restart every client that has taken or released a lock just before the outage.";

const election =
  "elects among the nodes that answer. If replicas lag or the primary is down, stop Patroni on the replicas until the primary leads again";

/** How `keys restore` is called for the same data and cluster as a restore. */
export interface KeysAccess {
  readonly invocation: Invocation;
  readonly source: readonly string[];
}

/** @returns the command that replaces a kept value by the old one; undefined where `keys restore` cannot */
export function commandForOld(one: Definition, access: KeysAccess | undefined): string | undefined {
  if (access === undefined || one.gets === "old" || one.api === "v2" || !one.isInOldData) return undefined;
  // Without --exact, only `config` is written over a key of Patroni.
  const exact = one.role === "config" ? [] : ["--exact"];
  const args = ["keys", "restore", one.key, ...exact, ...access.source];
  return advisedCommand(access.invocation, args, { readsBackups: true }).map(adviceWord).join(" ");
}

function keptText(one: Definition, access: KeysAccess | undefined): string {
  const kept = `${staleName(one)} keeps its present value: ${one.difference}`;
  if (!one.isInOldData) return kept;
  const command = commandForOld(one, access);
  const way = command === undefined ? "Only --exact restores it" : `To bring it back afterwards, run \`${command}\``;
  return `${kept}. With the old value, ${one.effectOfOld}. ${way}`;
}

function oldValueTexts({ definitions = [], whyOld }: Coordination): string[] {
  const old = definitions
    .filter(({ gets }) => gets === "old")
    .map((one) => {
      const although = one.difference === undefined ? "" : `, although ${one.difference}`;
      return { ...one, reason: `the old value returns${although}. ${one.effectOfOld}` };
    });
  const why = old.length === 0 || whyOld === undefined ? [] : [`no present values are kept, because ${whyOld}`];
  return [...byReason(old, staleName), ...why];
}

/** @returns no row for data without leases and without Patroni */
function rowsOf(coordination: Coordination, access?: KeysAccess): { label: string; text: string }[] {
  const { leftOut, keptByExact, locks, leasedKeys, definitions = [] } = coordination;
  const rows: Record<string, readonly string[]> = {
    "left out": byReason(leftOut, staleName),
    Patroni: leftOut.length === 0 ? [] : [election],
    kept: definitions.filter(({ gets }) => gets === "present").map((one) => keptText(one, access)),
    warning: [
      ...byReason(keptByExact, staleName).map((text) => `--exact keeps ${text}`),
      ...oldValueTexts(coordination),
    ],
    leased: leasedKeys === 0 ? [] : [`${count(leasedKeys, "key")}, kept until no client renews the lease`],
    locks: locks.length === 0 ? [] : [locksText(locks)],
  };
  return Object.entries(rows).flatMap(([label, texts]) => texts.map((text) => ({ label, text })));
}

export const coordinationLines = (coordination: Coordination, width: number, access?: KeysAccess): string[] =>
  rowsOf(coordination, access).flatMap(({ label, text }) => hanging(`  ${label.padEnd(10)}`, text, width));

/** @param locks the names of those that are written into the running cluster */
export function skippedLines(skipped: readonly SkippedKey[], locks: readonly string[], width: number): string[] {
  const texts = byReason(skipped, ({ key }) => keyText(key)).map((text) => `Skipped ${text}.`);
  if (locks.length > 0)
    texts.push(`Keys of these locks are written: ${named(locks)}. Restart every client that has used one since.`);
  return texts.flatMap((text) => hanging("! ", text, width));
}

export const skippedJson = (skipped: readonly SkippedKey[]): object[] =>
  skipped.map(({ key, cause, reason }) => ({ ...bytesField("key", key), cause, reason }));
