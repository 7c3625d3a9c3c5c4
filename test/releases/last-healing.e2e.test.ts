/**
 * The records of healing of the last release.
 * @module-tag promise/stored-data
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.ts";
import { buildLastRelease } from "./releases.ts";
import { healingOf } from "./suites/healing.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(healingOf);
