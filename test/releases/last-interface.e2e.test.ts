/** Commands, output and units of the last release. */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.js";
import { buildLastRelease } from "./releases.js";
import { flagsOf, interfaceOf, outputOf } from "./suites/interface.js";
import { recordKindsOf } from "./suites/record-kinds.js";
import { unitsOf } from "./suites/units.js";

beforeAll(() => buildLastRelease());

ofLastRelease(flagsOf, interfaceOf, outputOf, unitsOf, recordKindsOf);
