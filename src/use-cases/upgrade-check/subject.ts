/** The ways to one member that a check has. Types only. */
import type { DatabaseSource, OpenFiles } from "../../data/upgrade/copy-member.js";
import type { Lack, MemberSettings, SeenMember } from "../../engine/upgrade/check.js";
import type { Origin } from "../../platforms/site.js";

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
}

export interface Subject {
  readonly seen: SeenMember;
  readonly data?: OpenFiles | Lack | undefined;
  /** A member that serves, or a snapshot file. */
  readonly database?: DatabaseSource | undefined;
}
