/** Writes the settings of a program that uses the cluster, and a client certificate of its own. */
import { mkdir } from "node:fs/promises";
import { join, relative } from "node:path";
import type { AuthorityOptions } from "../../../adapters/pki/ca.ts";
import { issuedClients } from "../../../adapters/pki/issued-clients.ts";
import { hasKeptClient, issuerOf, keptClient } from "../../../adapters/pki/kept-client.ts";
import { digestPassword } from "../../../adapters/pki/password-digest.ts";
import { byHand, joined } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { quorateText } from "../../../base/errors/instructions.ts";
import { replaceFile } from "../../../base/files/durable-file.ts";
import { entryPattern, ignoreInGit } from "../../../base/files/git-ignore.ts";
import { hasNotice } from "../../../base/files/notice.ts";
import type { ClientKind } from "../../../cluster-file/clients/client-kind.ts";
import {
  certificateNameOf,
  settingsFileText,
  tlsFilesIn,
  type TlsFiles,
} from "../../../cluster-file/clients/every-kind.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { fullAccessRefused, keysGiveAccess } from "../../../engine/observe/full-access.ts";
import type { World } from "../../../world/world.ts";
import { demandClient } from "../../connect/ask-health.ts";
import { demandOwn, withExportErrors } from "../../run/own-files.ts";
import { checkLogin, type ClientUser, type LoginWorld } from "./client-login.ts";
import { kindOf, type ClientExport, type ExportedClient } from "./client-request.ts";
import { recordExport } from "./record-export.ts";

type ExportWorld = Pick<World, "authority" | "ledger"> & LoginWorld;
type Signing = Pick<AuthorityOptions, "passphrase" | "warn">;

export interface ExportSituation {
  readonly user: ClientUser;
  /** As etcd says, or else the cluster file. */
  readonly isAuthOn: boolean;
}

/**
 * @param request with an absolute `out`
 * @throws QuorateError E_USAGE, E_EXPORT, E_FULL_ACCESS, E_SPEC_AUTH, E_AUTH_PASSWORD, and the errors of issuing a certificate
 */
export async function exportClientFiles(
  spec: Spec,
  world: ExportWorld,
  request: ClientExport & { readonly out: string },
  { user, isAuthOn }: ExportSituation,
  signing: Signing,
): Promise<ExportedClient> {
  const kind = kindOf(request);
  const { client, out, scope, hostDir = kind.hostDir } = request;
  const { needed } = user;
  // Also keeps a machine without the cluster's records from creating a CA of its own.
  await demandClient(spec, world);
  if (client === "flannel" && !isAuthOn && !(await mayHaveFullAccess(spec, world, request)))
    throw fullAccessRefused(spec, "flannel's key, which goes to every node,");
  if (isAuthOn && user.isNamed && needed.prefix !== undefined) await demandNoRoot(spec, world, request, needed.name);
  const { authLines, login } = await checkLogin(spec, world, user);
  const trusted = spec.tls && (await world.authority.trusted());
  const names = tlsFilesIn("", client);
  const commonName = kind.usesGateway ? "" : needed.name;
  const certificate = certificateNameOf(client);
  return withExportErrors(async () => {
    const settings = join(out, kind.file);
    const paths = tlsFilesIn(out, client);
    await demandOwnFolder(spec, { settings, ...(spec.tls && { ca: paths.ca }) }, trusted);
    const pair = spec.tls && (await keptClient(spec, world.authority, certificate, signing, commonName).catch(noKey));
    if (pair !== undefined) await demandOwnFolder(spec, { settings, ...paths }, trusted);
    const endpoints = spec.members.map((member) => member.client.url);
    const text = settingsFileText(client, {
      spec,
      endpoints,
      tls: spec.tls && tlsFilesIn(hostDir, client),
      login,
      scope,
    });
    // In this order, a run that is killed leaves nothing that the next one takes for the operator's.
    const files: FolderFile[] = [{ name: kind.file, text, isSecret: login !== undefined }];
    if (trusted !== undefined) files.push({ name: names.ca, text: trusted, isSecret: false });
    if (pair !== undefined)
      files.push(
        { name: names.cert, text: pair["client.pem"] ?? "", isSecret: false },
        { name: names.key, text: pair["client-key.pem"] ?? "", isSecret: true },
      );
    const lacksPair = spec.tls !== undefined && pair === undefined;
    const written = await writeFolder(out, files);
    const password = login && (await digestPassword(login.password));
    const { trusted: cas } = await world.authority.trustAnchors();
    await recordExport(world.ledger, {
      client,
      out: relative(spec.stateDir, out),
      hostDir: request.hostDir,
      etcdUser: request.etcdUser,
      scope,
      given: {
        endpoints,
        user: needed,
        password,
        cas,
        issuer: pair && issuerOf(pair),
        certificate: pair && { commonName, names: [] },
      },
    });
    return {
      files: written,
      hostDir,
      certificate: pair && certificate,
      authLines,
      warnings: [...(lacksPair ? [pairToSupply(names, commonName)] : []), ...warningsOf(spec, kind, isAuthOn)],
    };
  });
}

/** A flannel that has had a key is always renewed. */
async function mayHaveFullAccess(spec: Spec, { ledger }: ExportWorld, request: ClientExport): Promise<boolean> {
  if (request.acceptFullAccess === true || !keysGiveAccess(spec)) return true;
  if (spec.clients?.some(({ acceptsFullAccess }) => acceptsFullAccess) === true) return true;
  const isRecorded = (await ledger.exports()).some(({ client }) => client === "flannel");
  return isRecorded || hasKeptClient(spec, certificateNameOf("flannel"));
}

/** For a client that needs only a prefix, and is to borrow a user. One that has had this user is always renewed. */
async function demandNoRoot(spec: Spec, { ledger }: ExportWorld, request: ClientExport, user: string): Promise<void> {
  if (request.acceptFullAccess === true || spec.auth?.users[user]?.roles.includes("root") !== true) return;
  const earlier = (await ledger.exports()).filter(({ client }) => client === request.client);
  if (earlier.some(({ given }) => given === undefined || given.user.name === user)) return;
  const message = `the user ${user} has the role root, so ${request.client} could read and write all keys; nothing was written`;
  throw new QuorateError("E_FULL_ACCESS", message, {
    remedies: [
      byHand`name a new user with --etcd-user, which quorate then creates`,
      joined("; ", byHand`or add --accept-full-access`),
    ],
  });
}

function noKey(error: unknown): undefined {
  if (error instanceof QuorateError && error.code === "E_CA_KEY_ABSENT") return undefined;
  throw error;
}

function pairToSupply({ cert, key }: TlsFiles, commonName: string): string {
  const subject = commonName === "" ? "without a CN" : `with the CN ${commonName}`;
  return (
    `without the CA's key, no certificate was issued; have the CA's owner issue one for clientAuth ${subject}, ` +
    `and put it into the directory as ${cert} and ${key}`
  );
}

function warningsOf(spec: Spec, { usesGateway }: ClientKind, isAuthOn: boolean): string[] {
  const { tls, etcd } = spec;
  const warnings: string[] = [];
  if (tls === undefined) warnings.push("the cluster has no TLS: whoever reaches it can read and write all keys");
  else if (!isAuthOn) warnings.push("unless etcd's authentication is enabled, this client can read and write all keys");
  if (usesGateway && isAuthOn)
    warnings.push(
      "use Patroni 4.1.1 or newer: on recent versions of etcd, 4.1.0 may fail to log in again when a member restarts, and then demotes its primary",
    );
  if (usesGateway && etcd.settings["enable-grpc-gateway"] === "false")
    warnings.push(
      `this client needs the HTTP gateway; remove \`enable-grpc-gateway\`, and run ${quorateText(spec, "up")}`,
    );
  return warnings;
}

interface FolderFile {
  readonly name: string;
  readonly text: string;
  readonly isSecret: boolean;
}

/**
 * The folder that is copied to a client's hosts.
 * PEM has no place for a notice. So a certificate is quorate's if the records have it, a key if its certificate is, and
 * the CA's file if the settings beside it are.
 * @param files absolute paths @param trusted what the CA's file is to contain @throws QuorateError E_EXPORT
 */
async function demandOwnFolder(
  spec: Spec,
  files: Partial<TlsFiles> & { readonly settings: string },
  trusted: string | undefined,
): Promise<void> {
  const hasSettings = await demandOwn(files.settings, hasNotice);
  if (files.ca !== undefined) await demandOwn(files.ca, (text) => hasSettings || text === trusted);
  if (files.cert === undefined || files.key === undefined) return;
  const issued = await issuedClients(spec);
  const hasCert = await demandOwn(files.cert, (text) => issued.some(({ cert }) => cert === text));
  await demandOwn(files.key, () => hasCert);
}

/** A new folder is private. The files are kept out of version control. @returns absolute paths */
export async function writeFolder(folder: string, files: readonly FolderFile[]): Promise<string[]> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await ignoreInGit(
    folder,
    files.map(({ name }) => entryPattern(name)),
  );
  for (const { name, text, isSecret } of files) await replaceFile(join(folder, name), text, isSecret ? 0o600 : 0o644);
  return files.map(({ name }) => join(folder, name));
}
