/** `quorate destroy`: remove everything of the cluster except journals, snapshots, backups and their keys. */
import { snapshotsFolder, unencryptedIn } from "../../adapters/records/saved-snapshots.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { isEncrypting } from "../../cluster-file/backup-spec.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { keptOnHosts } from "../../engine/plan/goals/absent.ts";
import type { Context } from "../../jobs/connect/context.ts";
import type { ChangeResult } from "../../jobs/run/result.ts";
import { destroy } from "../../jobs/up/destroy.ts";
import { fitted } from "../../render/wrap.ts";
import { followChange } from "../follow-change.ts";
import { codeOf } from "../print-result.ts";
import { declareSecrets, type SecretOptions } from "../secrets.ts";
import type { Session } from "../session.ts";
import { declareName, demandName } from "../typed-name.ts";
import { collect, examples, type ChangeOptions, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

interface DestroyOptions extends SecretOptions, ChangeOptions {
  readonly name?: string;
  readonly remove?: readonly string[];
}

export const verb: Verb = {
  declare(command) {
    declareName(command)
      .option("--remove <member>", "finish although this member's host is gone for good; repeatable", collect)
      .option("--steal-lock", "abort another run, and take the cluster's lock");
    declareSecrets(command);
    examples(command, [
      ["quorate destroy", "asks for the cluster's name to be typed"],
      ["quorate destroy --yes --name etcd-cluster", "for scripts"],
    ]);
  },

  run: (session, _args, options: DestroyOptions) => destroyCluster(session, contextOf(session, options), options),
};

export async function destroyCluster(session: Session, context: Context, options: DestroyOptions): Promise<number> {
  const spec = await context.readSpec();
  demandName(session, spec, options);
  const result = await destroy(context, { ...options, ...followChange(session, context, options) });
  if (result.outcome !== "done") return codeOf(result);
  const sentence = `Cluster "${spec.name}" removed. Kept: ${keptPaths(spec, result).join(", ")}`;
  session.print(...fitted([sentence], session.layout.width));
  if (spec.backup !== undefined && isEncrypting(spec.backup))
    for (const path of await unencryptedIn(snapshotsFolder(spec.stateDir)))
      session.warn(`! ${path} is kept, and has values of the cluster without encryption`);
  return codeOf(result);
}

/** What is kept: parts of the operator's records, and what the plan reported as kept on the hosts. */
function keptPaths(spec: Spec, { plan, survey }: ChangeResult): string[] {
  const onHosts = keptOnHosts({ ...survey, facts: plan.before }).flatMap(({ member, paths }) =>
    paths.map((path) => `${member}:${path}`),
  );
  return [
    `${spec.stateDir} (journals, snapshots, backups and their signing key; ${quorateText(spec, "log")} prints the journals)`,
    ...onHosts,
  ];
}
