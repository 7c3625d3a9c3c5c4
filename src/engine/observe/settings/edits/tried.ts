/** What a trial of edits finds. Types only, and without Node's, since they are a part of the evidence. */
import type { LineEdit } from "../../../../base/errors/remedy.ts";

export interface Mistake {
  readonly kind: MistakeKind;
  /** A clause without a secret, such as "etcd 3.6.16 has no flag --enable-v2". */
  readonly what: string;
  /** The flags whose change may mend it. The first is the one at fault. */
  readonly flags: readonly string[];
  /** A word of the command line that etcd refuses. */
  readonly word?: string | undefined;
  readonly at?: { readonly path: string; readonly line: number } | undefined;
}

/**
 * syntax: systemd, kubelet or etcd cannot read a file. word, name, conflict, value: etcd exits at its flags.
 * host: it exits, since the host lacks an address or a file. data: it would not find its data.
 * unheard: peers or clients would not reach it. ignored: a setting that it had does not reach it any more.
 * minor: this alone is no reason for advice.
 */
export type MistakeKind =
  | ("syntax" | "word" | "name" | "conflict" | "value" | "host")
  | ("data" | "unheard" | "ignored" | "minor");

/** Plain JSON without secrets. */
export interface TriedEdits {
  /** Those that the edits mend, or point to. */
  readonly mistakes: readonly Pick<Mistake, "kind" | "what" | "at">[];
  /** In the order in which they are to be made. */
  readonly edits: readonly LineEdit[];
  /** The start after the edits finds a member's data. */
  readonly findsData: boolean;
  /** Set where the member has served on new data since, which the edits leave behind. */
  readonly leaves?: string | undefined;
  /** What puts the edits into effect. */
  readonly supervisor: "systemd" | "kubelet";
}
