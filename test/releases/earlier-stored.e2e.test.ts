/** Backups, archives and unfinished work of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.ts";
import { buildReleases } from "./releases.ts";
import { storedBy } from "./suites/stored.ts";

beforeAll(() => buildReleases());

ofEarlierReleases(storedBy, "dc419e5");
