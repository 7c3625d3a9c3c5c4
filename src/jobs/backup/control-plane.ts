import { dirname, join, resolve } from "node:path";
import { exportFiles } from "../../adapters/pki/export-files.ts";
import { makeFolder } from "../../adapters/pki/files.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { chooseBackup } from "../../data/backup/choose.ts";
import { contentOf, fetchControlPlane } from "../../data/backup/control-plane-part.ts";
import type { Context } from "../connect/context.ts";
import type { JobOptions } from "../run/job.ts";

export interface ControlPlaneFilesOptions extends JobOptions {
  /** The folder to write to. It is created with mode 0700. */
  readonly out: string;
  /** A backup's name, number or label, "proven", or "latest", which is the default. */
  readonly backup?: string | undefined;
}

export interface ControlPlaneFiles {
  readonly backup: string;
  /** The node that the files were read from. */
  readonly node: string;
  /** Absolute paths of what was written. */
  readonly files: readonly string[];
  /** Paths that the pods mount, and that the backup does not have in full. */
  readonly leftOut: readonly string[];
}

/**
 * Write the control plane's files of a backup in clear: those of the node below `root`, at their own paths, its
 * manifests to `manifests`, and kubeadm's configuration to `kubeadm.yaml`. Nothing is overwritten.
 * @throws QuorateError E_CONTROL_PLANE_FILES, E_TLS_EXISTS, and the errors of reading a backup
 */
export const controlPlaneFiles = (context: Context, options: ControlPlaneFilesOptions): Promise<ControlPlaneFiles> =>
  context.inVaults(async (world) => {
    if (!options.out) throw new QuorateError("E_USAGE", "no directory is named", { next: "name one with --out" });
    const store = await world.backups();
    const backup = chooseBackup(await readCatalogue(store), options.backup ?? "latest");
    const part = await fetchControlPlane(store, backup);
    if (part === undefined)
      throw new QuorateError("E_CONTROL_PLANE_FILES", `backup ${backup.name} has no files of the control plane`, {
        found: backup.manifest.controlPlaneMissing,
        next: "name another backup; `backup.control-plane: true` in the cluster file adds them to new ones",
      });
    const files = Object.fromEntries<string | Uint8Array>([
      ...part.files.map((file) => [join("root", file.path), contentOf(file)] as const),
      ...Object.entries(part.manifests).map(([program, text]) => [`manifests/${program}.yaml`, text] as const),
      ["kubeadm.yaml", `${part.clusterConfiguration.trimEnd()}\n---\n${part.kubeletConfiguration}`],
    ]);
    const folder = resolve(context.cwd, options.out);
    for (const name of Object.keys(files)) await makeFolder(dirname(join(folder, name)));
    return { backup: backup.name, node: part.node, files: await exportFiles(folder, files), leftOut: part.leftOut };
  });
