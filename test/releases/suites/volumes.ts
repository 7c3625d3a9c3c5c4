/**
 * What a release's killed repair leaves of a member in a container or a pod: the records and the lock on its volume, its
 * helper, a stopped pod's annotation, and the records and backups on the operator's machine.
 */
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { Ended } from "../../lab/execute.ts";
import { said } from "../../lab/operator.ts";
import type { Place } from "../../lab/place.ts";
import type { Suite } from "../each-release.ts";

export interface Runtime {
  /** Starts a cluster of one member. */
  single(name: string): Promise<Place>;
  /** What `--name` must repeat. */
  nameOf(place: Place): string;
  destroy(): Promise<void>;
}

export const volumesIn =
  (open: () => Promise<Runtime>): Suite =>
  ({ folder }) => {
    let runtime: Runtime;
    beforeAll(async () => void (runtime = await open()));
    afterAll(() => runtime?.destroy());

    async function started(name: string): Promise<Place> {
      const place = await runtime.single(name);
      onTestFinished(() => place.remove());
      return place;
    }

    /** On the operator's machine. @param killAfter a kind of step */
    function released(place: Place, [verb = "", ...args]: readonly string[], killAfter?: string): Promise<Ended> {
      const killer = killAfter === undefined ? [] : ["--import", join(import.meta.dirname, "../kill-after-step.mjs")];
      const program = [process.execPath, ...killer, join(folder, "dist/cli/main.js")];
      const options = { cwd: place.folder, timeout: 300_000, env: { ...place.env, KILL_AFTER: killAfter ?? "" } };
      return place.lab.run([...program, verb, ...place.operatorWords, ...args], options);
    }

    async function today(place: Place, verb: string, ...args: readonly string[]): Promise<void> {
      const ended = await place.quorate([verb, ...place.operatorWords, ...args]);
      expect(ended.code, said(ended)).toBe(0);
    }

    const recordsOn = async (place: Place): Promise<string[]> =>
      (await place.host.must(`ls ${place.volumeOf("etcd-0")}/.quorate`)).split("\n");

    it("a recovery that was killed while the member was stopped is finished", async () => {
      const place = await started("recovered");
      const [objects, keys] = [await place.objects(), await place.putKeys(5)];
      const consent = ["--yes", "--name", runtime.nameOf(place)];
      await place.damageDatabase("etcd-0");
      const killed = await released(place, ["recover", ...consent], "remove-others");
      expect(killed.code, said(killed)).toBe(255);
      expect(await recordsOn(place)).toContain("recovery.json");
      await today(place, "recover", ...consent);
      expect(await place.keysOf("etcd-0")).toEqual(keys);
      expect(await place.objects()).toEqual(objects);
    });

    it("a restore that was killed after it replaced data is finished, from the usual backup location", async () => {
      const place = await started("restored");
      const [objects, keys] = [await place.objects(), await place.putKeys(5)];
      const backedUp = await released(place, ["backup", "--no-verify"]);
      expect(backedUp.code, said(backedUp)).toBe(0);
      await place.putKeys(3, "later");
      const killed = await released(place, ["restore", "latest", "--yes"], "exchange-data");
      expect(killed.code, said(killed)).toBe(255);
      expect(await recordsOn(place)).toContain("restore.json");
      await today(place, "restore", "latest", "--yes");
      expect(await place.keysOf("etcd-0")).toEqual(keys);
      expect(await place.objects()).toEqual(objects);
    });
  };
