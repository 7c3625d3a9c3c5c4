/** The running cluster of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.js";
import { buildReleases } from "./releases.js";
import { clusterOf } from "./suites/clusters.js";

beforeAll(() => buildReleases());

ofEarlierReleases(clusterOf);
