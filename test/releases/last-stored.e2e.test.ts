/** Backups, archives and unfinished work of the last release. */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.js";
import { buildLastRelease } from "./releases.js";
import { storedBy } from "./suites/stored.js";

beforeAll(() => buildLastRelease());

ofLastRelease(storedBy);
