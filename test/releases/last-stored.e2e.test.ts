/**
 * Backups, archives and unfinished work of the last release.
 * @module-tag promise/stored-data
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.ts";
import { buildLastRelease } from "./releases.ts";
import { storedBy } from "./suites/stored.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(storedBy);
