/** What an earlier release's repair on this machine has stored. */
import { beforeAll } from "vitest";
import { ofEarlierReleases, ofRelease } from "../releases/each-release.ts";
import { buildReleases } from "../releases/releases.ts";
import { ownersUnitOf } from "../releases/suites/owners-unit.ts";
import { thisMachineOf } from "../releases/suites/this-machine.ts";

beforeAll(() => buildReleases());

ofRelease("1b0bec2", thisMachineOf);
ofEarlierReleases(ownersUnitOf, "5bd26f2");
