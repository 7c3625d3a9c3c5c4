/** The running cluster of the last release. */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.js";
import { buildLastRelease } from "./releases.js";
import { clusterOf } from "./suites/clusters.js";

beforeAll(() => buildLastRelease());

ofLastRelease(clusterOf);
