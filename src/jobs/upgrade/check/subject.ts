/** The ways to one member that a check has. Types only. */
import type { DatabaseSource, OpenFiles } from "../../../data/upgrade/copy-member.ts";
import type { Lack, MemberSettings, SeenMember } from "../../../engine/upgrade/check.ts";
import type { Origin } from "../../../platforms/site.ts";

/** What was found where a member runs. */
export interface MemberPlace {
  /** Its --name, or the path of its data. */
  readonly name: string;
  /** By its data. */
  readonly id?: string | undefined;
  readonly settings?: MemberSettings | undefined;
  /** A script may add flags to `settings`, which only the process's command line shows. */
  readonly isBehindScript?: boolean | undefined;
  readonly origin?: Origin | undefined;
  readonly data: OpenFiles | Lack;
  readonly tls?: TlsSource | undefined;
}

export interface TlsSource {
  /** The flags of its next start, with the paths that `readFile` takes. */
  readonly settings: Readonly<Record<string, string>>;
  /** False with a cluster file, whose members' keys never leave their hosts. */
  readonly withKeys: boolean;
  /** @returns undefined or "" when there is no such file @throws QuorateError */
  readonly readFile: (path: string) => Promise<string | undefined>;
  /** Tells whether a key is there, without fetching it. */
  canRead?(path: string): Promise<boolean>;
}

export interface Subject {
  readonly seen: SeenMember;
  readonly tls?: TlsSource | undefined;
  readonly data?: OpenFiles | Lack | undefined;
  /** A member that serves, or a snapshot file. */
  readonly database?: DatabaseSource | undefined;
}
