/**
 * The running cluster of the last release.
 * @module-tag promise/stored-data
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.ts";
import { buildLastRelease } from "./releases.ts";
import { clusterOf } from "./suites/clusters.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(clusterOf);
