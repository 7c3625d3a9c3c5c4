import * as z from "zod/mini";
import { passingFaults } from "../drill.ts";
import { one, optional, several } from "./fields.ts";

export const drillShape = z.strictObject({
  every: one("duration", "Time between two drills, at least 1m."),
  faults: optional(several(z.enum(passingFaults)), "The faults that take turns. Default: the first three."),
});
