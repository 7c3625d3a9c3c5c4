/** Connection files, bundles and the rarer parts of backups of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.ts";
import { buildReleases } from "./releases.ts";
import { laterFormatsOf } from "./suites/later-formats.ts";

beforeAll(() => buildReleases());

ofEarlierReleases(laterFormatsOf, "3ee41af");
