/** `quorate destroy`: remove everything of the cluster except journals, snapshots, backups and their keys. */
import { planAndApply } from "../plan-and-apply.js";
import { declareSecrets, type SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { declareName, demandName, demandTypedName } from "../typed-name.js";
import { collect, examples, type ChangeOptions, type Verb } from "../verb.js";
import { inWorld, specOf } from "../world.js";
import { QuorateError } from "../../base/errors/errors.js";
import { isEmpty, type Plan } from "../../engine/plan/plan.js";
import type { Spec } from "../../cluster-file/spec.js";
import { whileLocked } from "../../use-cases/change/locking.js";
import { planOf, survey, type PlanOptions } from "../../use-cases/change/survey.js";
import type { World } from "../../world/world.js";

interface DestroyOptions extends SecretOptions, ChangeOptions {
  readonly name?: string;
  readonly remove?: readonly string[];
}

export const verb: Verb = {
  declare(command) {
    declareName(command)
      .option("--remove <member>", "finish although this member's host is gone for good; repeatable", collect)
      .option("--steal-lock", "take over the lock; the holder's run is aborted");
    declareSecrets(command);
    examples(command, [
      ["quorate destroy", "asks for the cluster's name to be typed"],
      ["quorate destroy --yes --name etcd-cluster", "for scripts"],
    ]);
  },

  async run(session, _args, options: DestroyOptions) {
    const file = await specOf(session);
    demandName(session, file, options);
    return inWorld(session, { ...options, spec: file }, (spec, world) => destroy(session, spec, world, options));
  },
};

export async function destroy(session: Session, spec: Spec, world: World, options: DestroyOptions): Promise<number> {
  const planning = { goal: "absent", remove: options.remove ?? [] } as const;
  const { plan, report, code } = await planAndApply(session, spec, world, {
    ...{ goal: "absent", steal: options.stealLock, planning },
    consent: () => consent(session, spec, options),
  });
  if (code !== exit.done) return code;
  if (report === undefined) {
    await consent(session, spec, options);
    await whileLocked(spec, world, session.command, () => forget(spec, world, plan, planning));
  }
  session.print(`Cluster "${spec.name}" removed. Kept: ${keptPaths(spec, plan).join(", ")}`);
  return code;
}

/** Delete the records, unless the hosts have changed since the plan. @throws QuorateError E_CHANGED */
async function forget(spec: Spec, world: World, { before }: Plan, planning: PlanOptions): Promise<void> {
  const now = planOf(await survey(spec, world, "absent"), planning);
  if (!isEmpty(now) || now.problems.some(({ severity }) => severity !== "warn"))
    throw new QuorateError("E_CHANGED", "hosts or members have changed since the plan was made; nothing was removed");
  for (const { name, paths } of spec.members) {
    const [had, has] = [before, now.before].map(({ members }) => members[name]?.directories[paths.state]);
    const remove = [{ do: "remove", path: paths.state, data: false }] as const;
    if (had === undefined && has !== undefined) await world.host(name).act(remove); // Taking the lock has created it.
  }
  await world.ledger.forget();
}

/** What is kept: parts of the operator's records, and what the plan reported as kept on the hosts. */
function keptPaths({ stateDir }: Spec, { problems }: Plan): string[] {
  const onHosts = problems.flatMap(({ code, member, found = "" }) =>
    code === "E_KEPT" ? found.split(", ").map((path) => `${member ?? ""}:${path}`) : [],
  );
  return [
    `${stateDir} (journals, snapshots, backups and their signing key; \`quorate log\` prints the journals)`,
    ...onHosts,
  ];
}

const consent = (session: Session, spec: Spec, options: DestroyOptions): Promise<void> =>
  demandTypedName(session, spec, options, `This removes ${spec.name} with all its data.`);
