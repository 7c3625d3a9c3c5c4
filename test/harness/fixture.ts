/** Gives the tests of a file, or of a `describe`, their cluster. */
import { afterAll, beforeEach, test, type TestAPI } from "vitest";
import { Cluster } from "./cluster.ts";
import type { Driver } from "./place.ts";

export interface Fixtures<Place extends Driver> {
  readonly cluster: Cluster<Place>;
  /** The cluster's driver, for what only its kind of place has. */
  readonly place: Place;
}

export type ClusterTest<Place extends Driver = Driver> = TestAPI<Fixtures<Place>>;

export interface FixtureOptions {
  /** For tests that do not build on each other: after one has failed, the next gets a new cluster. */
  readonly isReplacedAfterFailure?: boolean;
}

/** The first lab with kubeadm on a machine has to install its nodes. */
const openMs = 1_800_000;

/**
 * The tests share one cluster, in their order. The first of them that runs opens it, so a filter of tags spares the
 * clusters of the tests that it leaves out.
 * @param open resolves when all members serve
 */
export function testOn<Place extends Driver>(
  open: () => Promise<Place>,
  options: FixtureOptions = {},
): ClusterTest<Place> {
  let shared: Cluster<Place> | undefined;
  let opening: Promise<Cluster<Place>> | undefined;

  async function opened(): Promise<Cluster<Place>> {
    await shared?.place.remove();
    shared = undefined;
    shared = new Cluster(await open());
    await shared.write("first");
    await shared.acceptObjects();
    return shared;
  }

  beforeEach(async ({ onTestFailed }) => {
    const cluster = await (opening ??= opened());
    cluster.terminal = cluster.place;
    cluster.transcript.length = 0;
    onTestFailed(async () => {
      if (options.isReplacedAfterFailure === true) opening = undefined;
      console.error([...cluster.transcript, await cluster.place.lastOutput?.()].join("\n"));
    });
  }, openMs);
  afterAll(() => shared?.place.remove());

  return test.extend<Fixtures<Place>>({
    // oxlint-disable-next-line no-empty-pattern -- vitest reads a fixture's needs from this pattern.
    cluster: async ({}, use) => use(await (opening ??= opened())),
    place: ({ cluster }, use) => use(cluster.place),
  });
}
