/** A lab with a cluster that is up, for the trials of `doctor`. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { readBundle } from "../../src/jobs/doctor/bundle.ts";
import { labShell } from "../doctor/trials/shell.ts";
import type { Scene, Setting } from "../doctor/trials/trial.ts";
import { createLab, type Lab, type LabOptions } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

export interface LabClusterOptions extends LabOptions {
  /** true by default. */
  readonly tls?: boolean;
  /** Additional lines of the cluster file. */
  readonly more?: string;
}

export interface LabCluster {
  readonly lab: Lab;
  readonly operator: Operator;
  /** With the look `file`, by the cluster file. Spread it, and add `atFault`, `follow`, `isRepaired` and other looks. */
  readonly scene: Scene;
  /** Flags that reach the members without the cluster file; etcdctl takes them too. */
  readonly endpointFlags: readonly string[];
  /** Flags that name the hosts without the cluster file. */
  readonly sshFlags: readonly string[];
  /** Whether etcdctl finds every member healthy. */
  isHealthy(): Promise<boolean>;
}

/** The members have the names of the hosts, and their unit is `etcd`. */
export async function labCluster({ version, atEnd }: Setting, options: LabClusterOptions = {}): Promise<LabCluster> {
  const { tls = true, more = "" } = options;
  const lab = await createLab(options);
  atEnd(() => lab.destroy());
  const operator = await Operator.of(lab, { version, more: tls ? more : `tls: off\n${more}` });
  const up = await operator.quorate(["up", "--yes"]);
  if (up.code !== 0) throw new Error(said(up));
  const shell = labShell(operator, version);
  const variables = await shell('eval "$(quorate export etcdctl)" && env');
  const endpointFlags = ["endpoints", "cacert", "cert", "key"].flatMap((flag) => {
    const value = new RegExp(`^ETCDCTL_${flag.toUpperCase()}=(.+)$`, "m").exec(variables.stdout)?.[1];
    return value === undefined ? [] : [`--${flag}`, value];
  });
  return {
    lab,
    operator,
    scene: { looks: { file: [] }, shell },
    endpointFlags,
    sshFlags: lab.hosts.flatMap(({ address }) => ["--ssh", `root@${address}`]),
    isHealthy: async () => (await shell(`etcdctl ${endpointFlags.join(" ")} endpoint health`)).code === 0,
  };
}

/** What `quorate doctor ARGS` collects. */
export async function evidenceBy(operator: Operator, args: readonly string[]): Promise<ClusterEvidence> {
  const bundle = join(operator.folder, "bundle.json");
  rmSync(bundle, { force: true });
  const ended = await operator.quorate(["doctor", ...args, "--bundle", bundle]);
  return readBundle(bundle).catch((cause: unknown) => {
    throw new Error(said(ended), { cause });
  });
}
