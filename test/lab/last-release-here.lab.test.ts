/**
 * What the last release's repair on this machine has stored.
 * @module-tag promise/stored-data
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "../releases/each-release.ts";
import { buildLastRelease } from "../releases/releases.ts";
import { ownersUnitOf } from "../releases/suites/owners-unit.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(ownersUnitOf);
