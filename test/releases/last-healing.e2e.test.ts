/** The records of healing of the last release. */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.js";
import { buildLastRelease } from "./releases.js";
import { healingOf } from "./suites/healing.js";

beforeAll(() => buildLastRelease());

ofLastRelease(healingOf);
