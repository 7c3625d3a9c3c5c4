/**
 * The rehearsals, drills and saved histories of the last release.
 * @module-tag promise/stored-data
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.ts";
import { buildLastRelease } from "./releases.ts";
import { historiesOf } from "./suites/histories.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(historiesOf);
