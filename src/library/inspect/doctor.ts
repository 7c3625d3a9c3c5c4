import { resolve } from "node:path";
import { adviceWord } from "../../base/errors/advice.js";
import { specBehind } from "../../cluster-file/connection.js";
import { diagnose } from "../../engine/observe/causes/diagnose.js";
import type { Diagnosis } from "../../engine/observe/causes/diagnosis.js";
import type { ClusterEvidence } from "../../engine/observe/evidence/cluster-evidence.js";
import { writeBundle } from "../../use-cases/doctor/bundle.js";
import { examineCluster, examineConnection } from "../../use-cases/doctor/examine-cluster.js";
import { defaultSampleMs } from "../../use-cases/doctor/sample.js";
import type { Context } from "../context.js";

export interface DoctorOptions {
  /** Save the evidence in this file. */
  readonly bundle?: string | undefined;
}

export interface Examination {
  readonly diagnosis: Diagnosis;
  readonly evidence: ClusterEvidence;
}

/** Say why the cluster is down or slow. */
export async function doctor(context: Context, { bundle }: DoctorOptions = {}): Promise<Examination> {
  const evidence = { ...(await collect(context)), at: Date.now() };
  if (bundle !== undefined) await writeBundle(resolve(context.cwd, bundle), evidence);
  return { diagnosis: diagnose(evidence), evidence };
}

async function collect(context: Context): Promise<ClusterEvidence> {
  if (specBehind(await context.readConnection()) === undefined)
    return context.inConnection((connection, world) => examineConnection(connection, world, defaultSampleMs));
  const evidence = await context.inWorld({ observing: true }, (spec, world) =>
    examineCluster(spec, world, defaultSampleMs),
  );
  const file = context.file === "cluster.yaml" ? "" : ` -f ${adviceWord(context.file)}`;
  return { ...evidence, access: { ...evidence.access, flags: `${file}${evidence.access.flags}` } };
}
