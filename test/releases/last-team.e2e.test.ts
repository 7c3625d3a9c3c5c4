/**
 * The shared records, personal exports and encrypted snapshots of the last release.
 * @module-tag promise/stored-data
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.ts";
import { buildLastRelease } from "./releases.ts";
import { teamRecordsOf } from "./suites/team-records.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(teamRecordsOf);
