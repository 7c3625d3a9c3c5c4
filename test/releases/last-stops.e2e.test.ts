/** The records of stops, and the note of the last backup, of the last release. */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.js";
import { buildLastRelease } from "./releases.js";
import { lastBackupOf, stopsOf } from "./suites/stops-and-notes.js";

beforeAll(() => buildLastRelease());

ofLastRelease(stopsOf, lastBackupOf);
