import type { DrillReport } from "../../adapters/records/drill-report.ts";
import type { Context } from "../connect/context.ts";

/** The reports of this operator's drills, newest first. */
export const drills = (context: Context): Promise<readonly DrillReport[]> =>
  context.inApi((_spec, { ledger }) => ledger.drills());
