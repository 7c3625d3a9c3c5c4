/**
 * The exported and listed clients, and the requests for a CA, of the last release.
 * @module-tag promise/stored-data
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "./each-release.ts";
import { buildLastRelease } from "./releases.ts";
import { exportedClientsOf, listedClientsOf } from "./suites/clients.ts";
import { requestsOf } from "./suites/requests.ts";

beforeAll(() => buildLastRelease());

ofLastRelease(exportedClientsOf, listedClientsOf, requestsOf);
