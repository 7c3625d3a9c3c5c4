/** The clients that `quorate export` has served, as the records have them. */
import { resolve } from "node:path";
import { matchesDigest } from "../../../adapters/pki/password-digest.ts";
import type { ExportRecord } from "../../../adapters/records/ledger.ts";
import { byHand, quorate } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import type { NeededUser } from "../../../cluster-file/needed-user.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { KnownClient } from "../../../engine/plan/clients/client-problems.ts";
import type { World } from "../../../world/world.ts";
import { flannel } from "../../../cluster-file/clients/flannel.ts";
import { exportIn, scopeDirectory } from "../scope-directory.ts";

type RecordsWorld = Pick<World, "ledger" | "passwords">;

export async function knownClients(spec: Spec, world: RecordsWorld): Promise<KnownClient[]> {
  const all = await world.ledger.exports();
  const records = all.filter((record) => record.isForgotten !== true && !isListed(spec, record));
  return Promise.all(
    records.map(async (record) => ({
      name: nameOf(record),
      endpoints: record.given?.endpoints,
      user: record.given?.user ?? earlierUser(spec, record),
      password: await comparePassword(spec, world, record),
      cas: record.given?.cas,
      issuer: record.given?.issuer,
      certificate: record.given?.certificate,
      update: exportAgain(record, await directoryOf(spec, record, all)),
    })),
  );
}

/** A client that the cluster file lists is judged by its hosts. */
const isListed = ({ clients = [] }: Spec, { client, given }: ExportRecord): boolean =>
  clients.some(({ kind, user }) => kind === client && (given === undefined || given.user.name === user));

export function nameOf({ client, scope, etcdUser }: ExportRecord): string {
  const details = [scope, etcdUser && `user ${etcdUser}`].filter((detail) => detail !== undefined);
  return details.length === 0 ? client : `${client} (${details.join(", ")})`;
}

/** The certificate of an earlier export names its user, except Patroni's. */
function earlierUser(spec: Spec, { client, etcdUser }: ExportRecord): NeededUser | undefined {
  if (etcdUser === undefined) return undefined;
  const prefix = client === "flannel" ? flannel.prefix(spec, undefined) : undefined;
  return { name: etcdUser, role: client, prefix, needsPassword: false };
}

/** A password that has to be typed, or cannot be read, stays unknown. */
async function comparePassword(
  { auth }: Spec,
  { passwords }: RecordsWorld,
  { given }: ExportRecord,
): Promise<KnownClient["password"]> {
  if (given === undefined) return undefined;
  if (given.password === undefined) return "none";
  const { name } = given.user;
  const user = auth?.users[name];
  if (user === undefined || user.password?.kind === "prompt") return undefined;
  if ((await passwords.problem(name)) !== undefined) return undefined;
  const password = await passwords.of(name);
  if (password === undefined && user.password?.kind === "generated") return undefined;
  return password !== undefined && (await matchesDigest(password.reveal(), given.password)) ? "same" : "other";
}

/** The directory of the earlier export, or one beside it if another scope's files are there now. */
async function directoryOf(
  spec: Spec,
  { client, out, scope }: ExportRecord,
  all: readonly ExportRecord[],
): Promise<string | undefined> {
  if (out === undefined) return undefined;
  const earlier = resolve(spec.stateDir, out);
  if (client !== "patroni") return earlier;
  const ofScopes = all.filter((one) => one.client === client && one.out === out && one.isForgotten !== true);
  // Of several scopes that name one empty directory, only one can be sent there.
  const holder = (await exportIn(earlier)) ?? ofScopes[0];
  if (holder === undefined || holder.scope === scope) return earlier;
  const others = all.filter((one) => one.scope !== scope || one.out !== out);
  return scopeDirectory(spec, others, earlier, scope);
}

function exportAgain({ client, hostDir, etcdUser, scope, given }: ExportRecord, directory: string | undefined): Remedy {
  const options = {
    "--out": directory,
    "--host-dir": hostDir,
    "--etcd-user": etcdUser,
    "--scope": scope,
  };
  const flags = Object.entries(options).flatMap(([flag, value]) => (value === undefined ? [] : [flag, value]));
  const further = given === undefined ? " with any further options of the earlier export" : "";
  return byHand`run ${quorate("export", client, ...flags)}${further}, copy the directory to the client's hosts, and restart the client`;
}
