/**
 * What a killed repair leaves of a member in a container or a pod: the records and the lock on its volume, its helper, a
 * stopped pod's annotation, and the records and backups on the operator's machine.
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { createPodsLab } from "../../harness/drivers/pods.ts";
import { said } from "../../support/ended.ts";
import type { Place } from "../../harness/drivers/containers.ts";
import { takeFiles } from "../host-files.ts";
import { runFor } from "../run-for.ts";
import { docker, podsIn, type Runtime } from "../volume-runtimes.ts";
import type { Writer } from "./writer.ts";

const volumesIn =
  (open: () => Promise<Runtime>) =>
  async (writer: Writer): Promise<void> => {
    const runtime = await open();

    /** @param killAfter a kind of step */
    async function released(place: Place, args: readonly string[], killAfter?: string): Promise<void> {
      console.log(`  quorate ${args.join(" ")}`);
      const killer = killAfter === undefined ? [] : ["--import", join(import.meta.dirname, "../kill-after-step.mjs")];
      const argv = [...killer, join(writer.release.folder, "dist/cli/main.js"), ...args];
      const ended = await runFor(place, writer, argv, { KILL_AFTER: killAfter ?? "" });
      if (ended.code !== (killAfter === undefined ? 0 : 255)) throw new Error(`the release failed: ${said(ended)}`);
    }

    async function keep(place: Place, stage: string, keys: object): Promise<void> {
      writer.write("objects.json", await runtime.readObjects(place));
      await takeFiles(place.host, place.volumeOf("etcd-0"), "* .[!.]*", writer);
      rmSync(writer.at("kubeconfig"), { force: true });
      writer.keep(stage, { name: place.name, keys });
    }

    try {
      const recovered = await runtime.single("recovered");
      const keys = await recovered.putKeys(5);
      await recovered.damageDatabase("etcd-0");
      await released(recovered, ["recover", "--yes", "--name", recovered.clusterName], "remove-others");
      await keep(recovered, "recovery-killed", keys);

      await writer.begin();
      const restored = await runtime.single("restored");
      const backedUp = await restored.putKeys(5);
      await released(restored, ["backup", "--no-verify"]);
      await restored.putKeys(3, "later");
      await released(restored, ["restore", "latest", "--yes"], "exchange-data");
      await keep(restored, "restore-killed", backedUp);
    } finally {
      await runtime.destroy();
    }
  };

export const inDocker = volumesIn(docker);
export const inPods = volumesIn(async () => podsIn(await createPodsLab()));
