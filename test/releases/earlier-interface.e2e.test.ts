/** Codes, output and units of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.js";
import { buildReleases } from "./releases.js";
import { interfaceOf, outputOf } from "./suites/interface.js";
import { recordKindsOf } from "./suites/record-kinds.js";
import { unitsOf } from "./suites/units.js";

beforeAll(() => buildReleases());

ofEarlierReleases(interfaceOf);
ofEarlierReleases(outputOf, "dc419e5");
ofEarlierReleases(unitsOf);
ofEarlierReleases(recordKindsOf, "1b0bec2");
