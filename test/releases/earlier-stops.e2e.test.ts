/** The records of stops, and the note of the last backup, of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.ts";
import { buildReleases } from "./releases.ts";
import { lastBackupOf, stopsOf } from "./suites/stops-and-notes.ts";

beforeAll(() => buildReleases());

ofEarlierReleases(stopsOf, "f310340");
ofEarlierReleases(lastBackupOf, "f310340");
