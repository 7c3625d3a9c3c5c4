/** The exported and listed clients, and the requests for a CA, of the earlier releases. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "./each-release.ts";
import { buildReleases } from "./releases.ts";
import { exportedClientsOf, listedClientsOf } from "./suites/clients.ts";
import { requestsOf } from "./suites/requests.ts";

beforeAll(() => buildReleases());

ofEarlierReleases(exportedClientsOf, "f9c5b45");
ofEarlierReleases(listedClientsOf, "f9c5b45");
ofEarlierReleases(requestsOf, "f9c5b45");
