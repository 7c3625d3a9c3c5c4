/** Codes, output and units of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.ts";
import { buildReleases } from "./releases.ts";
import { interfaceOf, outputOf } from "./suites/interface.ts";
import { recordKindsOf } from "./suites/record-kinds.ts";
import { unitsOf } from "./suites/units.ts";

beforeAll(() => buildReleases());

ofEarlierReleases(interfaceOf);
ofEarlierReleases(outputOf, "dc419e5");
ofEarlierReleases(unitsOf);
ofEarlierReleases(recordKindsOf, "1b0bec2");
