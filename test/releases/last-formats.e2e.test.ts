/**
 * Connection files, bundles and the rarer parts of backups of the last release.
 * @module-tag promise/stored-data
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.ts";
import { buildLastRelease } from "./releases.ts";
import { laterFormatsOf } from "./suites/later-formats.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(laterFormatsOf);
