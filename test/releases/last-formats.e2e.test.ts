/** Connection files, bundles and the rarer parts of backups of the last release. */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.js";
import { buildLastRelease } from "./releases.js";
import { laterFormatsOf } from "./suites/later-formats.js";

beforeAll(() => buildLastRelease());

ofLastRelease(laterFormatsOf);
