/** `doctor --fix --kube` on a lost quorum. */
import { setTimeout as pause } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { installClients } from "../../scripts/test-clients.mjs";
import { createPodsLab, type PodPlace } from "../../test/harness/drivers/pods.ts";
import { execute, must } from "../../test/lab/execute.ts";
import { inside, namespaceOf } from "../../test/lab/network.ts";
import { said } from "../../test/support/ended.ts";
import type { Case } from "../cases.ts";
import { main } from "../measured-build.ts";

/** The survivor's pod keeps its address. Its node dials it, since a `kubectl exec` for each try would slow the repair. */
async function writerTo(place: PodPlace): Promise<() => Promise<boolean>> {
  const address = (await place.kubectl(["get", "pod/etcd-0", "--output=jsonpath={.status.podIP}"])).trim();
  const body = JSON.stringify({ key: btoa("/first"), value: btoa("write") });
  const curl = ["curl", "--silent", "--fail", "--noproxy", "*", "--max-time", "0.5", "--data", body];
  const put = inside(namespaceOf(place.host.lab, place.host.name), [...curl, `http://${address}:2379/v3/kv/put`]);
  await must([...put, "--retry", "10"]);
  return async () => (await execute(put)).code === 0;
}

/** @returns milliseconds from the start of the command */
async function timeToFirstWrite(place: PodPlace): Promise<number> {
  const write = await writerTo(place);
  const keys = await place.keysOf("etcd-0");
  await place.loseQuorum();
  const argv = [process.execPath, main, "doctor", "--fix", "--yes", "--name", "etcd", ...place.words];
  const begun = performance.now();
  const fixing = place.lab.run(argv, { cwd: place.folder, env: place.env, timeout: 600_000 });
  while (!(await write())) {
    const early = await Promise.race([fixing, pause(200)]);
    if (early !== undefined) throw new Error(`no write was accepted during the repair\n${said(early)}`);
  }
  const took = performance.now() - begun;
  const ended = await fixing;
  if (ended.code !== 0) throw new Error(said(ended));
  if (!isDeepStrictEqual(await place.keysOfAll(), [keys, keys, keys])) throw new Error("a member has other keys");
  return took;
}

export const podsQuorum: Case = {
  name: "pods-quorum",
  title: "a StatefulSet that has lost its quorum is repaired",
  needsLab: true,
  provide: installClients,
  followsRelease: true,
  runs: 5,
  async measure(runs) {
    const site = await createPodsLab();
    const ours: number[] = [];
    try {
      while (ours.length < runs) {
        // Each run has new pods, since kubelet holds back one that has crashed before.
        const place = await site.statefulSet(`shop-${ours.length + 1}`);
        await place.putKeys();
        ours.push(await timeToFirstWrite(place).finally(() => place.remove()));
      }
      const what = "`quorate doctor --fix --kube` on a lost quorum, to the first write";
      return [{ name: "pods-quorum", kind: "time", limit: Infinity, ours, anchor: [], what }];
    } finally {
      await site.destroy();
    }
  },
};
