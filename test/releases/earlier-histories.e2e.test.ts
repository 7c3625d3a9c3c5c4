/** The rehearsals, drills and saved histories of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.js";
import { buildReleases } from "./releases.js";
import { historiesOf } from "./suites/histories.js";

beforeAll(() => buildReleases());

ofEarlierReleases(historiesOf, "5bd26f2");
