/** Which of the etcd processes, units and manifests on a host is the member. Pure. */
import type { ProcessFact, Reachable } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { kubeadmPaths } from "../../../cluster-file/kubeadm.ts";
import type { Chosen, Supervisor } from "./discovered-member.ts";
import { isStaticPod, k3sData, manifestOn, stillWorks } from "./pods.ts";

/**
 * @param unit named by the operator; undefined: the only etcd that runs, or else the unit `etcd`
 * @throws QuorateError E_ADOPT_NONE, E_ADOPT_SEVERAL
 */
export function choose(host: string, observed: Reachable, unit: string | undefined, usual: string): Chosen {
  const { processes = [], units = {} } = observed;
  const manifest = unit === undefined ? manifestOn(observed) : undefined;
  // A node of the control plane may also run pods of the cluster that have an etcd of their own.
  const candidates = processes.filter(
    (one) => manifest === undefined || isStaticPod(one) || !/kubepods/.test(one.controlGroup),
  );
  const ofUnit = unit === undefined ? candidates : processes.filter((process) => process.unit === unit);
  const [process, another] = ofUnit;
  if (process !== undefined && another !== undefined)
    throw new QuorateError("E_ADOPT_SEVERAL", `${ofUnit.length} etcd run on ${host}`, {
      where: host,
      found: ofUnit.map((each) => `pid ${each.pid} in ${each.unit ?? each.controlGroup}`).join(", "),
      expected: "one, or its unit named with --unit",
    });
  if (process !== undefined) return { supervisor: stateOwnerOf(process, units, manifest), process };
  if (manifest !== undefined) return { supervisor: { kind: "static-pod", path: manifest }, process: undefined };
  const name = unit ?? usual;
  const fact = units[name];
  if (fact !== undefined) return { supervisor: { kind: "unit", name, fact }, process: undefined };
  if (observed.stats[k3sData] !== undefined) {
    const message = "k3s owns this etcd: it runs inside the process of k3s, which manages members and restores itself";
    throw new QuorateError("E_ADOPT_KEEPER", message, { where: host, next: stillWorks });
  }
  throw new QuorateError("E_ADOPT_NONE", `no etcd runs on ${host}, and there is no unit ${name}`, {
    where: host,
    ...(processes.length > 0 && {
      found: `etcd in ${processes.map((each) => each.unit ?? each.controlGroup).join(", ")}`,
    }),
  });
}

function stateOwnerOf(
  process: ProcessFact,
  units: Reachable["units"],
  manifest: string = kubeadmPaths.manifest,
): Supervisor {
  const { unit, controlGroup, contained = false } = process;
  const fact = unit === undefined ? undefined : units?.[unit];
  if (unit !== undefined && fact !== undefined && !contained) return { kind: "unit", name: unit, fact };
  if (/kubepods/.test(controlGroup)) return { kind: "static-pod", path: manifest };
  return { kind: contained || /docker|containerd|libpod|crio|podman/.test(controlGroup) ? "container" : "none" };
}
