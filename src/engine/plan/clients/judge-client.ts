/** Whether a client can use the cluster with the settings that it has. Plans, `status` and `serve` all ask this. */
import { allows, type NeededUser } from "../../../cluster-file/needed-user.ts";
import { equal } from "../../observe/facts.ts";
import type { ClientAccess } from "./access.ts";
import { canDial } from "../../../base/tls/can-dial.ts";
import type { LeafCertificate } from "../../../base/tls/certificate.ts";
import { clientSide, memberSide } from "../../../base/tls/side.ts";

/** A program that uses the cluster. A field that is undefined is unknown. */
export interface Client {
  readonly name: string;
  readonly endpoints: readonly string[] | undefined;
  readonly user: NeededUser | undefined;
  /** This says whether the client has the password that the cluster file names for its user. */
  readonly password?: "same" | "other" | "none" | undefined;
  /** These are the fingerprints of the CAs that the client trusts. */
  readonly cas?: readonly string[] | undefined;
  /** This is the fingerprint of the CA of the client's certificate. */
  readonly issuer?: string | undefined;
  readonly certificate?: Pick<LeafCertificate, "commonName" | "names"> | undefined;
}

export interface ClientFault {
  /** An outdated client still works. With "unknown", a change may cut it off. */
  readonly state: "cut-off" | "outdated" | "unknown";
  /** The fault is mended in the client's settings, in etcd's users, or in the names that etcd allows. */
  readonly mendedIn: "client" | "users" | "allowed-names";
  /** The text is a clause that follows the client's name. */
  readonly text: string;
}

/** @param after is the same as `before` when nothing changes */
export function judgeClient(client: Client, before: ClientAccess, after: ClientAccess): ClientFault[] {
  const faults = [
    endpointFault(client, before, after),
    caFault(client, after),
    nameFault(client, after),
    userFault(client, before, after),
  ];
  return faults.filter((fault) => fault !== undefined);
}

const inClient = (state: ClientFault["state"], text: string): ClientFault => ({ state, mendedIn: "client", text });

const inUsers = (text: string): ClientFault => ({ state: "cut-off", mendedIn: "users", text });

const without = (some: readonly string[], others: readonly string[]): string[] =>
  some.filter((one) => !others.includes(one));

function endpointFault({ endpoints }: Client, before: ClientAccess, after: ClientAccess): ClientFault | undefined {
  const served = after.endpoints;
  if (endpoints === undefined) {
    const closed = without(before.endpoints, served);
    if (closed.length === 0) return undefined;
    return inClient("unknown", `has unknown endpoints, and no member is at ${closed.join(", ")} any more`);
  }
  // A client with the endpoints of the cluster file is right, even while the cluster is not there yet.
  if (without(endpoints, after.desired).length + without(after.desired, endpoints).length === 0) return undefined;
  const dead = without(endpoints, served);
  if (dead.length === endpoints.length)
    return inClient("cut-off", `has no endpoint left: no member is at ${dead.join(", ")}`);
  const gone = without(dead, after.desired);
  if (gone.length > 0) return inClient("outdated", `still has ${gone.join(", ")}, where no member is`);
  const lacking = without(after.desired, endpoints).filter((url) => served.includes(url));
  return lacking.length === 0 ? undefined : inClient("outdated", `lacks ${lacking.join(", ")}`);
}

/** Any CA of the members may sign their next certificates, so the client dials a member of each. */
function caFault({ name, cas = [], issuer }: Client, after: ClientAccess): ClientFault | undefined {
  const dialler = clientSide(name, { certificate: leafOf(issuer), trustedCas: cas.length === 0 ? undefined : cas });
  const asksForCertificate = after.listeners?.some(({ verifiesDiallers }) => verifiesDiallers) ?? true;
  const settings = { "client-cert-auth": String(asksForCertificate) };
  const obstacles = after.cas.flatMap((ca) => {
    const listener = memberSide("a member", "client", settings, { certificate: leafOf(ca), trustedCas: after.cas });
    return canDial({ dialler, listener, host: undefined }, 0).obstacles;
  });
  if (obstacles.length === 0) return undefined;
  if (obstacles.some(({ certificateOf }) => certificateOf === "dialler"))
    return inClient("cut-off", "has no access with its exported certificate, whose CA no member trusts");
  return obstacles.length === after.cas.length
    ? inClient("cut-off", "trusts no CA of the members")
    : inClient("outdated", "does not trust the new CA, and refuses every member that has a certificate of it");
}

/** A certificate of which only the issuer can be an obstacle. */
const leafOf = (issuer: string | undefined): LeafCertificate | undefined =>
  issuer === undefined ? undefined : { commonName: "", names: [], issuers: [issuer] };

function nameFault({ name, certificate }: Client, { listeners = [] }: ClientAccess): ClientFault | undefined {
  const dialler = clientSide(name, { certificate });
  // The certificate has no dates here, so any time will do.
  const obstacles = listeners.map((listener) =>
    canDial({ dialler, listener, host: undefined }, 0).obstacles.find(({ kind }) => kind === "allowed-name"),
  );
  const [first] = obstacles;
  if (first === undefined || obstacles.includes(undefined)) return undefined;
  return { state: "cut-off", mendedIn: "allowed-names", text: `has no access: its certificate ${first.reason}` };
}

function userFault({ user, password }: Client, before: ClientAccess, { auth }: ClientAccess): ClientFault | undefined {
  if (auth?.enabled !== "yes") return undefined;
  if (user === undefined)
    return equal(before.auth, auth) ? undefined : inClient("unknown", "has an unknown user, which may lose its access");
  const { name, prefix, needsPassword } = user;
  const account = Object.hasOwn(auth.users, name) ? auth.users[name] : undefined;
  if (account === undefined) return inUsers(`has no access: etcd has no user ${name}`);
  if (!allows(auth, account.roles, prefix)) {
    const rights = prefix === undefined ? "the role root" : `the right to read and write ${prefix}*`;
    return inUsers(`is denied requests: the user ${name} lacks ${rights}`);
  }
  if (!needsPassword || password === "same") return undefined;
  if (password === "none") return inClient("cut-off", `has no access: it lacks the password of the user ${name}`);
  if (account.password === "stale") return undefined;
  if (password === "other") return inClient("cut-off", `has no access: it has an old password of the user ${name}`);
  const isChanged = before.auth?.users[name]?.password === "stale";
  return isChanged ? inClient("unknown", `may have an old password of the user ${name}`) : undefined;
}
