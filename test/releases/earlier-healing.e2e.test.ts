/** The records of healing of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.ts";
import { buildReleases } from "./releases.ts";
import { healingOf } from "./suites/healing.ts";

beforeAll(() => buildReleases());

ofEarlierReleases(healingOf, "1b0bec2");
