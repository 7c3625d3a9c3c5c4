/** The records of stops, and the note of the last backup, of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.js";
import { buildReleases } from "./releases.js";
import { lastBackupOf, stopsOf } from "./suites/stops-and-notes.js";

beforeAll(() => buildReleases());

ofEarlierReleases(stopsOf, "f310340");
ofEarlierReleases(lastBackupOf, "f310340");
