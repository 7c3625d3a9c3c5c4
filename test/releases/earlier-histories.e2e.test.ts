/** The rehearsals, drills and saved histories of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.ts";
import { buildReleases } from "./releases.ts";
import { historiesOf } from "./suites/histories.ts";

beforeAll(() => buildReleases());

ofEarlierReleases(historiesOf, "5bd26f2");
