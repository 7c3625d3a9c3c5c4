/**
 * The records of drills, of a CA's rotation and of unexpected members of the last release.
 * @module-tag promise/stored-data
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.ts";
import { buildLastRelease } from "./releases.ts";
import { recordsOf } from "./suites/records.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(recordsOf);
