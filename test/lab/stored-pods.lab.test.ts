/**
 * What the repairs of releases have stored on a pod's volume and in its annotation, and an unfinished migration.
 * @module-tag control-plane
 */
import { afterAll, expect } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { chartIn, forward, namesOf, official, type StoredMigration } from "../releases/chart.ts";
import { runFor, today } from "../releases/run-for.ts";
import { podsIn } from "../releases/volume-runtimes.ts";
import { volumeTests } from "../releases/volume-tests.ts";
import { testsOf } from "../releases/writers.ts";
import { createPodsLab } from "../harness/drivers/pods.ts";
import { said } from "../support/ended.ts";

needClients();
const site = await createPodsLab();
afterAll(() => site.destroy());

volumeTests("pods", podsIn(site));

testsOf("migration", {})(
  "migration-killed",
  "its unfinished migration is undone, or continued",
  { hasRealClock: true },
  async (stored) => {
    const place = await chartIn(site);
    const keys = await place.putKeys(5);
    const names = await namesOf(place);
    const text = names.reduce((all, [word, name]) => all.replaceAll(word, name), stored.read("migration.json"));
    const { before, after, secret, record } = JSON.parse(text) as StoredMigration;
    const field = (object: string, path: string) => place.kubectl(["get", object, `--output=jsonpath={${path}}`]);
    const definition = async (): Promise<unknown> => JSON.parse(await field("statefulset/etcd", ".spec"));
    const image = () => field("pod/etcd-0", ".spec.containers[0].image");
    const back = ["--undo", "--yes", "--name", "etcd"];

    async function migrate(args: readonly string[]): Promise<void> {
      const ended = await runFor(place, stored, [today, "migrate", ...args]);
      expect(ended.code, said(ended)).toBe(0);
    }

    /** Gives the StatefulSet and its Secret what the release has written, and deletes the pod as it did. */
    async function leaveUnfinished(): Promise<void> {
      const manifest = { apiVersion: "v1", kind: "Secret", metadata: secret, stringData: { record } };
      await place.kubectl(["create", "--filename=-"], JSON.stringify(manifest));
      const patch = [{ op: "replace", path: "/spec", value: after }];
      await place.kubectl(["patch", "statefulset/etcd", "--type=json", `--patch=${JSON.stringify(patch)}`]);
      await place.kubectl(["delete", "pod/etcd-0"]);
    }

    await leaveUnfinished();
    await migrate(back);
    expect([await definition(), await image(), await place.keysOf("etcd-0")]).toEqual([before, place.image.name, keys]);
    await leaveUnfinished();
    await migrate(forward);
    expect([await image(), await place.keysOf("etcd-0")]).toEqual([official.name, keys]);
    expect(await field("statefulset/etcd", ".spec.updateStrategy.type")).toBe("RollingUpdate");
    await migrate(back);
    expect(await definition()).toEqual(before);
  },
);
