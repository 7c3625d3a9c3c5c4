/** The pins, copies, predecessors and notes of the last release. */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.js";
import { buildLastRelease } from "./releases.js";
import { catalogueOf } from "./suites/catalogue.js";

beforeAll(() => buildLastRelease());

ofLastRelease(catalogueOf);
