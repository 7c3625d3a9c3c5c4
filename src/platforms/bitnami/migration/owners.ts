/** Who else writes a StatefulSet's definition: Helm when it is called, and controllers by themselves. Pure. */
import { adviceWord } from "../../../base/errors/advice.ts";
import type { CronJobManifest, Obstacle, SetManifest } from "./manifests.ts";

/** A controller's marks outlast its work, so the owner says by this annotation that it has ended. */
const unmanaged = "quorate/unmanaged";

/** By the keys of labels and annotations, and by the names of field managers. */
const controllers: Readonly<Record<string, RegExp>> = {
  "Argo CD": /^argocd[.-]/,
  Flux: /^(?:helm|kustomize)(?:\.toolkit\.fluxcd\.io\/name|-controller)$/,
  Fleet: /^objectset\.rio\.cattle\.io\/|^fleetagent$/,
};

export const kubectlIn = ({ metadata }: SetManifest): string => `kubectl -n ${adviceWord(metadata.namespace)}`;

export function controllerObstacles(set: SetManifest): Obstacle[] {
  const { name, labels, annotations, ownerReferences = [], managedFields = [] } = set.metadata;
  const owners = ownerReferences.map((owner) => ({
    message: `${owner.kind}/${owner.name} owns the StatefulSet, and would put its definition back`,
    next: "change the image through that owner",
  }));
  if (annotations?.[unmanaged] === "true") return owners;
  const marks = [...Object.keys({ ...labels, ...annotations }), ...managedFields.map(({ manager = "" }) => manager)];
  const annotate = `${kubectlIn(set)} annotate statefulset/${adviceWord(name)} ${unmanaged}=true`;
  const syncing = Object.entries(controllers)
    .filter(([, pattern]) => marks.some((mark) => pattern.test(mark)))
    .map(([controller]) => ({
      message: `${controller} manages the StatefulSet, and would put its definition back`,
      next: `suspend the syncing of this StatefulSet in ${controller}, and then tell quorate so with \`${annotate}\`; --out writes the manifests for Git`,
    }));
  return [...owners, ...syncing];
}

/** Nothing when Helm has not installed it. */
export function helmNotes(set: SetManifest): string[] {
  const { "meta.helm.sh/release-name": release, "meta.helm.sh/release-namespace": namespace = set.metadata.namespace } =
    set.metadata.annotations ?? {};
  if (release === undefined) return [];
  const forget = `kubectl -n ${adviceWord(namespace)} delete secret -l ${adviceWord(`owner=helm,name=${release}`)}`;
  return [
    `Helm's release ${release} keeps the old definition. \`helm upgrade\` would fail, or mix the old image with the new ` +
      "settings, so go back with --undo before it. `helm uninstall` deletes the objects.",
    `After the migration, \`${forget}\` makes Helm forget the whole release, and deletes none of its objects. For a ` +
      "subchart, see docs/containers.md#leave-bitnamis-image.",
  ];
}

/**
 * The chart's CronJobs take snapshots and defragment with Bitnami's scripts, so their image cannot be replaced.
 * @param jobs those of the namespace; undefined when they cannot be listed
 */
export function cronJobNotes(set: SetManifest, jobs: readonly CronJobManifest[] | undefined, image: string): string[] {
  if (jobs === undefined)
    return [`\`${kubectlIn(set)} get cronjobs\` has failed. If the chart has CronJobs, they keep the image ${image}.`];
  return jobs
    .filter(({ spec }) => spec.jobTemplate.spec.template.spec.containers.some((one) => one.image === image))
    .map(
      ({ metadata }) =>
        `The CronJob ${metadata.name} keeps the image ${image}, and fails on a node that cannot get it.`,
    );
}
