/** The records of drills, of a CA's rotation and of unexpected members of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.ts";
import { buildReleases } from "./releases.ts";
import { recordsOf } from "./suites/records.ts";

beforeAll(() => buildReleases());

ofEarlierReleases(recordsOf, "1b0bec2");
