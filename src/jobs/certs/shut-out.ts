/** What a CRL leaves to the holder of a key: its open connections, and the password that was exported with it. */
import type { Reason } from "../../adapters/pki/revocation-record.ts";
import { repeating } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { ClientName } from "../../cluster-file/clients/client-kind.ts";
import { certificateNameOf, clientKinds } from "../../cluster-file/clients/every-kind.ts";
import { startsMember } from "../../engine/plan/hazards/stop-effects.ts";
import type { Plan, Problem } from "../../engine/plan/plan.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { applyQuestion, makeChange } from "../run/change.ts";
import type { ChangeOptions, DowntimeOptions } from "../run/options.ts";
import { restart } from "../up/restart.ts";
import { hasEnded, type ChangeResult } from "../run/result.ts";
import type { Context } from "../connect/context.ts";

/**
 * Ends the open connections, unless the certificate is only superseded. A leaked key also takes its password along.
 * @param names of the revoked certificates
 * @param listing the run that has brought the CRL to the members
 * @returns what could not be done
 */
export async function shutOut(
  context: Context,
  names: readonly string[],
  listing: ChangeResult,
  options: ChangeOptions & DowntimeOptions & { readonly reason?: Reason | undefined },
): Promise<Problem[]> {
  if (options.reason === "superseded") return [];
  const ofPasswords = options.reason === "key-compromise" ? await replacePasswords(context, names, options) : [];
  return [...ofPasswords, ...(await endConnections(context, listing, options))];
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
  return hasEnded(result)
    ? []
    : [leftOver(`the exported password of ${users.join(", ")} is still valid`, causeOf(result))];
}

/** etcd reads its CRL only in a handshake, and ends no connection unless it stops. */
async function endConnections(
  context: Context,
  { plan, survey }: ChangeResult,
  options: ChangeOptions & DowntimeOptions,
): Promise<Problem[]> {
  const members = survey.spec.members
    .map(({ name }) => name)
    .filter((name) => plan.before.members[name]?.process === "up" || plan.before.members[name]?.serving === "yes")
    .filter((name) => !startedIn(plan).includes(name));
  if (members.length === 0) return [];
  const stillOpen = (names: readonly string[]): string => `connections to ${names.join(", ")} may still be open`;
  try {
    const result = await restart(context, { ...options, members });
    const left = hasEnded(result) ? members.filter((name) => !startedIn(result.plan).includes(name)) : members;
    if (left.length === 0) return [];
    const needsDowntime =
      result.plan.problems.some(({ code }) => code === "E_NO_SPARE") && options.acceptDowntime !== true;
    const remedy = repeating`run the same command again once a member can be spared, or at once with --accept-downtime`;
    return [{ ...leftOver(stillOpen(left), causeOf(result)), ...(needsDowntime && adviceFor(survey.spec, remedy)) }];
  } catch (error) {
    // The revocation itself has been made, so the command must not end as if nothing had changed.
    if (!(error instanceof QuorateError) || error.code === "E_INTERRUPTED") throw error;
    return [
      leftOver(stillOpen(members), error.code === "E_NOT_CONFIRMED" ? "the restart was declined" : error.message),
    ];
  }
}

const startedIn = ({ stages }: Plan): string[] =>
  stages.flatMap(({ steps }) => steps.filter(startsMember).map(({ member }) => member));

const causeOf = ({ plan, report }: ChangeResult): string | undefined =>
  (report?.failure ?? plan.problems.find(({ severity }) => severity !== "warn"))?.message;

function leftOver(what: string, cause: string | undefined): Problem {
  const message = cause === undefined ? what : `${what}: ${cause}`;
  return { code: "E_STILL_CONNECTED", member: undefined, message, severity: "degraded" };
}
