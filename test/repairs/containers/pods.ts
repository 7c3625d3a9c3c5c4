/** All jobs of a run share one Kubernetes node, on which each case has a namespace. */
import { createPodsLab, type PodsLab } from "../../harness/drivers/pods.ts";
import { createCertificates } from "../certificates.ts";
import type { CreateRepairLab } from "../site.ts";
import { imageOf } from "./image.ts";
import { PodsSite } from "./pods-site.ts";

interface SharedNode {
  readonly starting: Promise<PodsLab>;
  readonly users: Set<symbol>;
  cases: number;
}

let shared: SharedNode | undefined;

export const createPodsRepairLab: CreateRepairLab = async (build) => {
  shared ??= { starting: createPodsLab(), users: new Set(), cases: 0 };
  const own = shared;
  const user = Symbol("job");
  own.users.add(user);
  const node = await own.starting;
  const certificatesFor = createCertificates(node.lab.folder);
  let site: PodsSite | undefined;
  return {
    async open(one) {
      own.cases += 1;
      site = new PodsSite(node, own.cases === 1 ? "shop" : `shop${own.cases}`, one, build, certificatesFor);
      await node.load(imageOf(one));
      await site.prepare();
      return site;
    },
    async destroy() {
      if (!own.users.delete(user)) return;
      if (own.users.size > 0) return await site?.remove();
      shared = undefined;
      await node.destroy();
    },
  };
};
