/**
 * The records of stops, and the note of the last backup, of the last release.
 * @module-tag promise/stored-data
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.ts";
import { buildLastRelease } from "./releases.ts";
import { lastBackupOf, stopsOf } from "./suites/stops-and-notes.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(stopsOf, lastBackupOf);
