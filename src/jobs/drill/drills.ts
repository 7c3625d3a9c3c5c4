import type { DrillReport } from "../../adapters/records/drill-report.js";
import type { Context } from "../connect/context.js";

/** The reports of this operator's drills, newest first. */
export const drills = (context: Context): Promise<readonly DrillReport[]> =>
  context.inApi((_spec, { ledger }) => ledger.drills());
