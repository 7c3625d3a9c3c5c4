/** `doctor --kube` on three pods, and the rebuild of one against the steps by hand. */
import { isDeepStrictEqual } from "node:util";
import { installClients } from "../../scripts/test-clients.mjs";
import { createPodsLab, type PodPlace } from "../../test/harness/drivers/pods.ts";
import type { Timed } from "../../test/lab/execute.ts";
import { said } from "../../test/support/ended.ts";
import { volumePath } from "../../test/harness/drivers/containers.ts";
import type { Case } from "../cases.ts";
import { takeTurns, type Figure } from "../measure.ts";

const broken = "etcd-1";

function tookOf(ended: Timed, code: number): number {
  if (ended.code !== code) throw new Error(said(ended));
  return ended.took;
}

/** Without OnDelete, the changed variable would restart the other members too. */
async function rebuildByHand(place: PodPlace): Promise<void> {
  const { id = "", peerUrl = "" } = (await place.memberList()).find(({ name }) => name === broken) ?? {};
  const hold = { spec: { updateStrategy: { type: "OnDelete", rollingUpdate: null } } };
  await place.kubectl(["patch", "statefulset/etcd", "--patch", JSON.stringify(hold)]);
  await place.kubectl(["set", "env", "statefulset/etcd", "ETCD_INITIAL_CLUSTER_STATE=existing"]);
  await place.insist("etcd-0", ["member", "remove", id]);
  await place.insist("etcd-0", ["member", "add", broken, "--learner", `--peer-urls=${peerUrl}`]);
  // With its old variables, the pod would bootstrap its old identity in the emptied volume.
  await place.kubectl(["delete", "pod", broken]);
  const command = ["mv", `${volumePath}/member`, `${volumePath}/member.aside-${Date.now()}`];
  const spec = {
    volumes: [{ name: "data", persistentVolumeClaim: { claimName: `data-${broken}` } }],
    containers: [
      { name: "mv", image: "busybox:1.37", command, volumeMounts: [{ name: "data", mountPath: volumePath }] },
    ],
  };
  const once = ["--rm", "--attach", "--restart=Never", "--image=busybox:1.37"];
  await place.kubectl(["run", "mv", ...once, `--overrides=${JSON.stringify({ spec })}`]);
  await place.kubectl(["delete", "pod", broken]);
  const learner = (await place.memberList()).find(({ isLearner }) => isLearner);
  await place.insist("etcd-0", ["member", "promote", learner?.id ?? ""]);
}

async function measureOn(place: PodPlace, runs: number): Promise<Figure[]> {
  const keys = await place.putKeys();
  const examined: number[] = [];
  async function afterDamage(repair: () => Promise<number>): Promise<number> {
    await place.damageDatabase(broken);
    examined.push(tookOf(await place.quorate(["doctor", ...place.words]), 3));
    const took = await repair();
    if (!isDeepStrictEqual(await place.keysOf(broken), keys)) throw new Error(`${broken} has other keys`);
    return took;
  }
  const compared = await takeTurns(
    runs,
    () => afterDamage(async () => tookOf(await place.quorate(["rebuild", broken, ...place.words, "--yes"]), 0)),
    () =>
      afterDamage(async () => {
        const begun = performance.now();
        await rebuildByHand(place);
        return performance.now() - begun;
      }),
  );
  return [
    {
      name: "pods-doctor",
      kind: "time",
      limit: 20_000,
      ours: examined,
      anchor: [],
      what: "`quorate doctor --kube` on three pods, of which one has a damaged database",
    },
    {
      name: "pods-rebuild",
      kind: "ratio",
      limit: 1.5,
      ...compared,
      what: "`quorate rebuild --kube` ÷ the steps with kubectl and etcdctl as a script",
    },
  ];
}

export const pods: Case = {
  name: "pods",
  title: "a StatefulSet is examined, and one of its pods rebuilt",
  needsLab: true,
  provide: installClients,
  runs: 3,
  async measure(runs) {
    const site = await createPodsLab();
    try {
      return await measureOn(await site.statefulSet("shop"), runs);
    } finally {
      await site.destroy();
    }
  },
};
