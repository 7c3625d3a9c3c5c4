/** `doctor --ssh` without another name for the cluster: the hosts name it, as they do for a repair. */
import { QuorateError } from "../../base/errors/errors.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { doctor } from "../../jobs/doctor/doctor.ts";
import type { DoctorOptions } from "../../jobs/doctor/options.ts";
import type { Examination } from "../../jobs/doctor/examination.ts";
import { changedSession } from "../connection/access.ts";
import type { Session } from "../session.ts";
import { contextOf } from "../world.ts";
import type { FixFlags } from "./fix.ts";

/** @returns undefined when the members cannot be asked in this way, so that their hosts are all there is to read */
export async function examineOverSsh(
  session: Session,
  flags: FixFlags,
  options: DoctorOptions,
): Promise<Examination | undefined> {
  const { ssh, unit, become, ...rest } = options;
  const context = contextOf(changedSession(session, { access: { ...session.access, ssh, unit, become } }), flags);
  const connection = await context.readConnection().catch(asFailure);
  if (connection instanceof QuorateError || connection.canRepair !== true) return undefined;
  // A runtime shows nothing of the machines around its containers.
  const examination = await doctor(context, connection.workload === undefined ? rest : options, { isJustFound: true });
  // The logs now have quorate's own handshakes, which by themselves look like those of a client in trouble.
  if (examination.diagnosis.obstacles.some(({ id }) => id === "client-certificate")) return examination;
  const isUnanswered = examination.diagnosis.state === "not-examined" && (options.logs ?? []).length === 0;
  return isUnanswered ? undefined : examination;
}
