/** The pins, copies, predecessors, notes and extra backups of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.ts";
import { buildReleases } from "./releases.ts";
import { catalogueOf, extraBackupsOf } from "./suites/catalogue.ts";

beforeAll(() => buildReleases());

ofEarlierReleases(catalogueOf, "dccb3b4");
ofEarlierReleases(extraBackupsOf, "f9c5b45");
