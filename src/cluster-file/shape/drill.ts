import * as z from "zod/mini";
import { faults } from "../drill.js";
import { one, optional, several } from "./fields.js";

export const drillShape = z.strictObject({
  every: one("duration", "Time between two drills, at least 1m."),
  faults: optional(several(z.enum(faults)), "The faults that take turns. Default: all."),
});
