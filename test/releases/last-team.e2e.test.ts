/** The shared records, personal exports and encrypted snapshots of the last release. */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.js";
import { buildLastRelease } from "./releases.js";
import { teamRecordsOf } from "./suites/team-records.js";

beforeAll(() => buildLastRelease());

ofLastRelease(teamRecordsOf);
