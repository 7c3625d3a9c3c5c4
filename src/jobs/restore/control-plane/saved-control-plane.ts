/** Chooses the backup whose control-plane files a restore uses. */
import { byHand, joined, quorate, repeating, withBlank, withoutCluster } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { isUsable, type Backup } from "../../../data/backup/backup.ts";
import { readCatalogue } from "../../../data/backup/catalogue.ts";
import { chooseBackup } from "../../../data/backup/choose.ts";
import { fetchControlPlane, type ControlPlanePart } from "../../../data/backup/control-plane-part.ts";
import type { Store } from "../../../data/backup/store.ts";

export interface SavedControlPlane {
  readonly part: ControlPlanePart;
  /** The name of the backup that has the part. */
  readonly backup: string;
  /** The name of the chosen backup, when that has none. */
  readonly insteadOf: string | undefined;
}

export const withoutFilesAdvice: readonly Remedy[] = [
  byHand`put back a manifest that was moved`,
  byHand`If a member serves, run ${withBlank(quorate("up", "--remove", "MEMBER"))} and \`kubeadm join --control-plane\` for each lost node. You can also remove the nodes that have no etcd manifest from the cluster file, restore, and then join these nodes again`,
  repeating`If no node is left, copy your own /etc/kubernetes/pki and encryption configuration to one host, run \`kubeadm init\` there, ${withBlank(withoutCluster("adopt", "HOST"))}, and restore again`,
  byHand`\`backup.control-plane: true\` saves these files from then on`,
].map((sentence) => joined(". ", sentence));

/**
 * One failed reading must not force the operator to older data, so another backup of the cluster may stand in.
 * @param which as for `chooseBackup`
 * @throws QuorateError E_CONTROL_PLANE_FILES when no backup has the files; like `chooseBackup` and `fetchSnapshot`
 */
export async function savedControlPlane(store: Store, which: string | undefined): Promise<SavedControlPlane> {
  const catalogue = await readCatalogue(store);
  const chosen = chooseBackup(catalogue, which);
  // Kubernetes that was set up again under the same name has other CAs and keys.
  const isSameKubernetes = ({ lineage }: Backup["manifest"]): boolean => {
    const uid = chosen.manifest.lineage?.kubeSystem;
    return uid === undefined || (lineage?.kubeSystem ?? uid) === uid;
  };
  const hasPart = ({ manifest }: Backup): boolean =>
    manifest.parts.controlPlane !== undefined &&
    manifest.cluster === chosen.manifest.cluster &&
    isSameKubernetes(manifest);
  const distance = ({ manifest }: Backup): number =>
    Math.abs(Date.parse(manifest.takenAt) - Date.parse(chosen.manifest.takenAt));
  const others = catalogue.backups.filter(isUsable).toSorted((a, b) => distance(a) - distance(b));
  const backup = [chosen, ...others].find(hasPart);
  const part = backup && (await fetchControlPlane(store, backup));
  if (backup !== undefined && part !== undefined)
    return { part, backup: backup.name, insteadOf: backup === chosen ? undefined : chosen.name };
  const message = `neither backup ${chosen.name} nor another one has the files of the control plane`;
  const found = chosen.manifest.controlPlaneMissing;
  throw new QuorateError("E_CONTROL_PLANE_FILES", message, { found, remedies: withoutFilesAdvice });
}
