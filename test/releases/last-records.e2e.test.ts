/** The records of drills, of a CA's rotation and of unexpected members of the last release. */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.js";
import { buildLastRelease } from "./releases.js";
import { recordsOf } from "./suites/records.js";

beforeAll(() => buildLastRelease());

ofLastRelease(recordsOf);
