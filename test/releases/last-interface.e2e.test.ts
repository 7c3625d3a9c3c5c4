/**
 * Commands, output and units of the last release.
 * @module-tag promise/programs
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.ts";
import { buildLastRelease } from "./releases.ts";
import { flagsOf, interfaceOf, outputOf } from "./suites/interface.ts";
import { recordKindsOf } from "./suites/record-kinds.ts";
import { unitsOf } from "./suites/units.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(flagsOf, interfaceOf, outputOf, unitsOf, recordKindsOf);
