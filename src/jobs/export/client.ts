import { quorateText } from "../../base/errors/instructions.ts";
import type { LiveUsers } from "../../cluster-file/auth-spec.ts";
import { allows, type NeededUser } from "../../cluster-file/needed-user.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { additionForClient, type UserAddition } from "../../cluster-file/user-addition.ts";
import { isAuthOn } from "../../engine/observe/full-access.ts";
import { demandNotKept } from "../../platforms/of-cluster.ts";
import { neededUserOf, type ClientExport, type ExportChoice, type ExportedClient } from "./clients/client-request.ts";
import { exportDirectory } from "./clients/export-directory.ts";
import { checkLimitedKey } from "./clients/limited-key.ts";
import { forgetExports } from "./clients/record-export.ts";
import type { World } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { withCurrentFile } from "../run/applied/applied-values.ts";
import { withSharedRecords, type AccessNote } from "../run/share-records.ts";
import { applyUser, specWith, usersNow } from "../up/provide-user.ts";

/**
 * Write the settings of a program that uses the cluster, and a client certificate of its own. With authentication, a
 * user that the program lacks is added to the cluster file and to etcd.
 */
export async function exportClient(given: Context, request: ClientExport): Promise<ExportedClient> {
  demandNotKept(await given.readSpec(), "clients");
  const notes = (): AccessNote[] => [{ action: "exported", name: request.client, detail: request.scope }];
  return withCurrentFile(given, { signs: true, notes }, (context) => exportFor(given, context, request));
}

/** @param given has this machine's file @param context has the applied file, where that is later */
async function exportFor(given: Context, context: Context, request: ClientExport): Promise<ExportedClient> {
  const ofFile = await context.readSpec();
  const needed = neededUserOf(ofFile, request);
  // Loaded here, since they load the library for YAML.
  const { exportClientFiles } = await import("./clients/export-client.ts");
  const { addedUser } = await import("../run/applied/added-user.ts");
  const { writeUsers } = await import("../run/users-in-file.ts");
  const now = await usersNow(context);
  const { isFormed, live } = now;
  const wanted = additionIn(ofFile, needed, live);
  // For a file that quorate cannot edit, the export names the lines to write.
  const added = wanted && (await addedUser(given, context, wanted));
  const addition = added && wanted;
  const isNew = !isFormed || (live === undefined ? addition !== undefined : !Object.hasOwn(live.users, needed.name));
  const situation = {
    user: { needed, isNamed: request.etcdUser !== undefined, isNew },
    isAuthOn: isAuthOn(ofFile, live),
  };
  const { passphrase, warn } = context.options;
  return context.inWorld({ spec: specWith(ofFile, addition), observing: true }, async (spec, world) => {
    const absolute = {
      ...request,
      out: await exportDirectory(spec, await world.ledger.exports(), context.cwd, request),
    };
    const ofRoles = await checkLimitedKey(spec, world, request, needed, now);
    const exported = await exportClientFiles(spec, world, absolute, situation, { passphrase, warn });
    if (added !== undefined) await writeUsers(given, spec, added.inOwnFile);
    const isDue = spec.auth?.enabled === true && (live === undefined ? addition !== undefined : !fits(live, needed));
    const pending = isDue ? await applyUser(added?.context ?? context, { spec, world }, needed.name, now) : undefined;
    const warning = pending ?? (await unappliedPassword(spec, world, needed, exported));
    return {
      ...exported,
      warnings: [...(warning === undefined ? [] : [warning]), ...ofRoles, ...exported.warnings],
      ...(pending !== undefined && isFormed && { isUserPending: true }),
    };
  });
}

const additionIn = ({ auth, members }: Spec, needed: NeededUser, live?: LiveUsers): UserAddition | undefined =>
  auth?.enabled === true ? additionForClient({ auth, members }, needed, live) : undefined;

const fits = (live: LiveUsers, { name, prefix }: NeededUser): boolean =>
  Object.hasOwn(live.users, name) && allows(live, live.users[name] ?? [], prefix);

async function unappliedPassword(
  spec: Spec,
  { passwords }: World,
  { name, needsPassword }: NeededUser,
  { authLines }: ExportedClient,
): Promise<string | undefined> {
  if (!needsPassword || authLines.length > 0 || (await passwords.isCurrent(name))) return undefined;
  return `etcd may not have this password of the user ${name} yet; run ${quorateText(spec, "up")}`;
}

/** Stop reporting a client that is gone. Its certificate stays valid. @returns the names of the forgotten clients */
export const forgetExport = (context: Context, choice: ExportChoice): Promise<string[]> =>
  withSharedRecords(context, {}, () =>
    context.inWorld({ observing: true }, (_spec, { ledger }) => forgetExports(ledger, choice)),
  );
