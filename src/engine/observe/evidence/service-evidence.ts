/** How a member is installed, as far as advice about its host needs that. Pure. */
import { supervisorOf } from "../../../adapters/host/supervisors/supervisors.js";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.js";
import { dataFolders } from "../question.js";

export interface ServiceEvidence {
  readonly user: string;
  readonly group: string;
  /** The data folder, then that of the log where it has its own. */
  readonly folders: readonly string[];
  /** The command that prints its unit on its host. */
  readonly showCommand: string;
}

export const serviceOf = (spec: Spec, member: MemberSpec): ServiceEvidence => ({
  user: spec.service.user,
  group: spec.service.group,
  folders: dataFolders(member),
  showCommand: supervisorOf(spec).advice.show(member),
});
