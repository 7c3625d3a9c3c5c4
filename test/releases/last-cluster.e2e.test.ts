/** The running cluster of the last release. */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.ts";
import { buildLastRelease } from "./releases.ts";
import { clusterOf } from "./suites/clusters.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(clusterOf);
