/** Backups, archives and unfinished work of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.js";
import { buildReleases } from "./releases.js";
import { storedBy } from "./suites/stored.js";

beforeAll(() => buildReleases());

ofEarlierReleases(storedBy, "dc419e5");
