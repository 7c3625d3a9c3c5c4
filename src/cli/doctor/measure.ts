/** `quorate doctor --measure`. */
import { measure } from "../../jobs/doctor/measure.ts";
import { isFit, measurementJson, measurementLines } from "../../render/measurement-text.ts";
import type { SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";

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
