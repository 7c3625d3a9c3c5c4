/** Connection files, bundles and the rarer parts of backups of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.js";
import { buildReleases } from "./releases.js";
import { laterFormatsOf } from "./suites/later-formats.js";

beforeAll(() => buildReleases());

ofEarlierReleases(laterFormatsOf, "3ee41af");
