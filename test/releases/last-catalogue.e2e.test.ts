/**
 * The pins, copies, predecessors, notes and extra backups of the last release.
 * @module-tag promise/stored-data
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.ts";
import { buildLastRelease } from "./releases.ts";
import { catalogueOf, extraBackupsOf } from "./suites/catalogue.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(catalogueOf, extraBackupsOf);
