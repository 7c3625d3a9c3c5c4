/** What an earlier release's repair on this machine has stored. */
import { beforeAll } from "vitest";
import { ofEarlierReleases, ofRelease } from "../releases/each-release.js";
import { buildReleases } from "../releases/releases.js";
import { ownersUnitOf } from "../releases/suites/owners-unit.js";
import { thisMachineOf } from "../releases/suites/this-machine.js";

beforeAll(() => buildReleases());

ofRelease("1b0bec2", thisMachineOf);
ofEarlierReleases(ownersUnitOf, "5bd26f2");
