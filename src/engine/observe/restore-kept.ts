/** What a host had before a restore, so that any operator can undo the restore while it is unfinished. */
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { parseRecord } from "../../base/files/record-format.ts";
import type { Host, OwnedPath } from "../../adapters/host/host.ts";
import type { Formed } from "../../adapters/records/ledger.ts";
import type { RestoreFolder } from "./restore-folders.ts";
import { keptPath } from "./restore-record.ts";

export interface KeptFile extends OwnedPath {
  /** undefined when there was no such file. */
  readonly text?: string | undefined;
}

export interface Kept {
  /** ID of the cluster before the restore; "no" when there was none. */
  readonly replaces: string;
  /** The operator's record of that cluster. */
  readonly formed?: Formed | undefined;
  /** What the data folder held: the ID of a cluster, or a word such as "empty". */
  readonly data: string;
  readonly folders: readonly RestoreFolder[];
  /** An earlier restore, which was given up, has moved the old data aside already. */
  readonly isReplaced?: boolean;
  /** Owners and modes of the data folders. */
  readonly owners: readonly OwnedPath[];
  /** The unit, the member marker, the record of a recovery, and the certificates without their keys. */
  readonly files: readonly KeptFile[];
  /** The notes of its owner's start script. One without a text did not exist. */
  readonly notes?: readonly Pick<KeptFile, "path" | "text">[] | undefined;
  /** The link to the set of certificates that was in use. */
  readonly live?: { readonly path: string; readonly target: string } | undefined;
  /** Drop-ins of an adopted unit that were still in force. */
  readonly dropIns: readonly string[];
  readonly enabled: boolean;
  readonly ran: boolean;
  readonly served: boolean;
}

/** @returns undefined when the host has no such record @throws QuorateError E_HOST_*, E_RECORD_FORMAT */
export async function readKept(host: Host, member: MemberSpec): Promise<Kept | undefined> {
  let text = "";
  await host.act([{ do: "read-file", path: keptPath(member), answer: (found) => (text = found) }]);
  const { value } = parseRecord("restore.before.json", text, `${keptPath(member)} on ${member.name}`);
  return value as Kept | undefined;
}
