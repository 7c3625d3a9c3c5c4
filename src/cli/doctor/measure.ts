/** `quorate doctor --measure`. */
import { measure } from "../../jobs/doctor/measure.js";
import { isFit, measurementJson, measurementLines } from "../../render/measurement-text.js";
import type { SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { contextOf } from "../world.js";

/** @returns the exit code */
export async function printMeasurement(
  session: Session,
  flags: SecretOptions,
  folder: string | undefined,
): Promise<number> {
  const measurement = await measure(contextOf(session, flags), { folder });
  session.answer({ measurement: measurementJson(measurement) });
  session.print(...measurementLines(measurement, session.layout));
  if (isFit(measurement)) return exit.done;
  return measurement.disks.length === 0 ? exit.trouble : exit.degraded;
}
