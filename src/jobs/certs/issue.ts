import { resolve } from "node:path";
import { issueClient, type ClientRequest, type IssuedClient } from "../../adapters/pki/issue-client.ts";
import { issuedClients } from "../../adapters/pki/issued-clients.ts";
import { parseCertificate } from "../../base/tls/parse.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { acceptsWeakRoles, weakRolesRefused, weakRolesWarning } from "../../engine/observe/weak-roles.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { demandNotKept } from "../../platforms/of-cluster.ts";
import { additionAskedFor, rightsOf, type ClientRights, type RightsRequest } from "./client-rights.ts";
import { demandTls } from "../run/check-options.ts";
import { withCurrentFile } from "../run/applied/applied-values.ts";
import { applyUser, specWith, usersNow } from "../up/provide-user.ts";
import type { Context } from "../connect/context.ts";
import { quorateText } from "../../base/errors/instructions.ts";

export interface IssueOptions extends ClientRequest, RightsRequest {
  /** The client's name in the records. */
  readonly name: string;
}

export interface IssuedCertificate extends IssuedClient {
  readonly rights: ClientRights;
  /** The cluster's version of etcd, if that does not keep the certificate within these rights. */
  readonly weakRolesOn?: string | undefined;
  /** The cluster exists, but its etcd could not be given these rights. `up` does that; a warning says why. */
  readonly isUserPending?: true | undefined;
}

/** Issue a client certificate. With `grants` or `roles`, its user gets them in the cluster file and in etcd. */
export async function issueCertificate(given: Context, options: IssueOptions): Promise<IssuedCertificate> {
  const own = await given.readSpec();
  demandNotKept(own, "clients");
  demandTls(own, given.file);
  return withCurrentFile(given, { signs: true }, (context) => issueFor(given, context, options));
}

/** @param given has this machine's file @param context has the applied file, where that is later */
async function issueFor(given: Context, context: Context, options: IssueOptions): Promise<IssuedCertificate> {
  const { name, grants, roles, ...request } = options;
  const ofFile = await context.readSpec();
  demandTls(ofFile, context.file);
  const { addedUser } = await import("../run/applied/added-user.ts");
  const { writeUsers } = await import("../run/users-in-file.ts");
  const now = await usersNow(context);
  const user = request.withoutCommonName === true ? "" : (request.commonName ?? name);
  const addition = additionAskedFor(ofFile, user, { grants, roles }, now.live);
  const added = addition && (await addedUser(given, context, addition));
  if (addition !== undefined && added === undefined) throw notEditable(context);
  const spec = specWith(ofFile, addition);
  const { passphrase, warn } = context.options;
  const out = request.out && resolve(context.cwd, request.out);
  const rights = rightsOf(spec, user, now.live);
  const isLimited = (rights.isAuthOn || spec.auth?.enabled === true) && !rights.roles.includes("root");
  const weak = isLimited ? now.weakRoles : undefined;
  const addsUser = addition !== undefined && !Object.hasOwn(ofFile.auth?.users ?? {}, user);
  const isNewUser = addsUser && !Object.hasOwn(now.live?.users ?? {}, user);
  if (weak !== undefined && !acceptsWeakRoles(spec) && (isNewUser || !(await wasIssued(spec, name, user))))
    throw weakRolesRefused(spec, weak, now.isFormed, `the key for ${name}`);
  const issued = await issueClient(spec, name, { ...request, out }, { passphrase, warn });
  if (weak !== undefined) warn?.(weakRolesWarning(weak));
  if (issued.isOfOldCa === true)
    warn?.(
      `this certificate is of the old CA, since not every member trusts the new one yet; run ${quorateText(spec, "up")}, and then issue it again`,
    );
  const result = { ...issued, rights, ...(weak !== undefined && { weakRolesOn: weak.version }) };
  if (added === undefined) return result;
  await writeUsers(given, spec, added.inOwnFile);
  const pending = await context.inWorld({ spec, observing: true }, (desired, world) =>
    applyUser(added.context, { spec: desired, world }, user, now),
  );
  if (pending !== undefined) warn?.(pending);
  return pending !== undefined && now.isFormed ? { ...result, isUserPending: true } : result;
}

/** Whether this client has had a certificate of this user, so that another one is a renewal. */
const wasIssued = async (spec: Spec, name: string, user: string): Promise<boolean> =>
  (await issuedClients(spec)).some(
    (one) => one.name === name && (parseCertificate(one.cert).toLegacyObject().subject.CN ?? "") === user,
  );

const notEditable = ({ file }: Context): QuorateError =>
  new QuorateError(
    "E_SPEC_AUTH",
    "`auth` shares values by YAML anchors, so quorate cannot edit it; nothing was issued",
    {
      where: file,
      next: "write the user and its rights under `auth` yourself, and issue the certificate without --grant and --role",
    },
  );
