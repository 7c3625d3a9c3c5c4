/** The running cluster of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.ts";
import { buildReleases } from "./releases.ts";
import { clusterOf } from "./suites/clusters.ts";

beforeAll(() => buildReleases());

ofEarlierReleases(clusterOf);
