/** Declares the tests of what a release's killed repair has left of a member in a container or a pod. */
import { expect, onTestFinished } from "vitest";
import { said } from "../support/ended.ts";
import type { Place } from "../harness/drivers/containers.ts";
import { putFiles } from "./host-files.ts";
import type { Opened } from "./opened.ts";
import { runFor, today } from "./run-for.ts";
import type { Runtime } from "./volume-runtimes.ts";
import { testsOf } from "./writers.ts";

interface Facts {
  readonly name: string;
  readonly keys: object;
}

/** The members have no TLS, so no certificate ends. */
export function volumeTests(part: "docker" | "pods", runtime: Runtime): void {
  const test = testsOf(part, {})<Facts>;
  const hasRealClock = true;

  async function expectFinished(stored: Opened<Facts>, record: string, command: (place: Place) => string[]) {
    const place = await runtime.single(stored.facts.name);
    onTestFinished(() => place.remove());
    const objects = await place.objects();
    const volume = place.volumeOf("etcd-0");
    await runtime.putObjects(place, stored.read("objects.json"), async () => {
      await place.host.must(`find ${volume} -mindepth 1 -delete`);
      await putFiles(place.host, volume, stored);
    });
    expect((await place.host.must(`ls ${volume}/.quorate`)).split("\n")).toContain(record);
    expect(await place.objects(), "the release's helper is there").not.toEqual(objects);
    const ended = await runFor(place, stored, [today, ...command(place)]);
    expect(ended.code, said(ended)).toBe(0);
    expect(await place.keysOf("etcd-0")).toEqual(stored.facts.keys);
    expect(await place.objects()).toEqual(objects);
  }

  // Later releases write the same record of a recovery.
  test(
    "recovery-killed",
    "its recovery that was killed while the member was stopped is finished",
    { hasRealClock, only: ["1b0bec2"] },
    (stored) =>
      expectFinished(stored, "recovery.json", ({ clusterName }) => ["recover", "--yes", "--name", clusterName]),
  );

  test(
    "restore-killed",
    "its restore that was killed after it replaced data is finished, from the usual backup location",
    { hasRealClock },
    (stored) => expectFinished(stored, "restore.json", () => ["restore", "latest", "--yes"]),
  );
}
