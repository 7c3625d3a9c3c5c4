/** What a CRL leaves to the holder of a leaked key: its open connections, and the password that was exported with it. */
import type { ClientName } from "../../cluster-file/clients/client-kind.js";
import { certificateNameOf, clientKinds } from "../../cluster-file/clients/every-kind.js";
import { servingIn } from "../../engine/observe/observation.js";
import { startsMember } from "../../engine/plan/hazards/stop-effects.js";
import type { Problem } from "../../engine/plan/plan.js";
import { applyQuestion, makeChange } from "../run/change.js";
import type { ChangeOptions, DowntimeOptions } from "../run/options.js";
import { restart } from "../up/restart.js";
import { hasEnded, type ChangeResult } from "../run/result.js";
import type { Context } from "../connect/context.js";

/**
 * @param names of the revoked certificates
 * @param listing the run that has brought the CRL to the members
 * @returns what could not be done
 */
export async function shutOut(
  context: Context,
  names: readonly string[],
  listing: ChangeResult,
  options: ChangeOptions & DowntimeOptions,
): Promise<Problem[]> {
  return [...(await replacePasswords(context, names, options)), ...(await endConnections(context, listing, options))];
}

async function replacePasswords(
  context: Context,
  names: readonly string[],
  options: ChangeOptions,
): Promise<Problem[]> {
  const revoked = (Object.keys(clientKinds) as ClientName[]).filter((one) => names.includes(certificateNameOf(one)));
  const users = await context.inApi(async ({ auth }, { ledger }) =>
    (await ledger.exports())
      .flatMap(({ client, given }) => (revoked.some((one) => one === client) ? (given?.user.name ?? []) : []))
      .filter((user) => auth?.users[user]?.password?.kind === "generated"),
  );
  if (users.length === 0) return [];
  const result = await context.inWorld({ newPasswords: users }, (spec, world) =>
    makeChange(context, { spec, world, planning: {}, question: applyQuestion(spec) }, options),
  );
  return hasEnded(result) ? [] : [leftOver(`the exported password of ${users.join(", ")} is still valid`, result)];
}

/** etcd reads its CRL only in a handshake. */
async function endConnections(
  context: Context,
  { plan, survey }: ChangeResult,
  options: ChangeOptions & DowntimeOptions,
): Promise<Problem[]> {
  const started = plan.stages.flatMap(({ steps }) => steps.filter(startsMember).map(({ member }) => member));
  const members = servingIn(survey.observation.etcd)
    .map(({ name }) => name)
    .filter((name) => !started.includes(name) && survey.spec.members.some((member) => member.name === name));
  if (members.length === 0) return [];
  const result = await restart(context, { ...options, members });
  return hasEnded(result) ? [] : [leftOver(`connections to ${members.join(", ")} may still be open`, result)];
}

function leftOver(what: string, { problems, report }: ChangeResult): Problem {
  const cause = report?.failure ?? problems.find(({ severity }) => severity === "refuse");
  const message = cause === undefined ? what : `${what}: ${cause.message}`;
  return { code: "E_STILL_CONNECTED", member: undefined, message, severity: "degraded" };
}
