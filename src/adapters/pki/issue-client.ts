/** Issues more client certificates: `quorate certs issue NAME` and `quorate state export --for NAME`. */
import { join } from "node:path";
import { QuorateError, invariant } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Person } from "./authority.ts";
import type { Succession } from "./ca-succession.ts";
import { nowOf, type AuthorityOptions } from "./ca.ts";
import { exportFiles } from "./export-files.ts";
import { issueSet } from "./leaf.ts";
import { issuePerson } from "./issue-person.ts";
import { pkiFolder } from "./files.ts";
import { readableCertificates } from "./leaf-certificate.ts";
import { personOf } from "./person.ts";
import { revokedSerials } from "./revocation-record.ts";
import { peerNameOf, rootCommonName } from "./names.ts";
import { clientsFolder, issuedClients } from "./issued-clients.ts";
import { successionOf } from "./open-authority.ts";
import { publishSet, type SetFiles } from "./sets.ts";
import { demandWithin } from "./validity.ts";

export interface ClientRequest {
  /** CN, which etcd uses as the user name. Default: the certificate's name. */
  readonly commonName?: string | undefined;
  /** Leave out the CN: under authentication, the HTTP gateway refuses one. The certificate's name is its OU then. */
  readonly withoutCommonName?: boolean | undefined;
  /** Lifetime in days. Default: the cluster file's, limited to the CA's remaining lifetime. */
  readonly days?: number | undefined;
  /** O, for example system:masters. Default: the cluster file's. */
  readonly organizations?: readonly string[] | undefined;
  /** Absolute path of a folder for `ca.pem`, `NAME.pem` and `NAME-key.pem`. Default: a folder in `pki/clients/NAME`. */
  readonly out?: string | undefined;
}

export interface IssuedClient {
  /** A change of the CA has begun, and the new CA does not sign yet. */
  readonly isOfOldCa?: true;
  readonly cert: string;
  readonly commonName: string;
  /** Absolute paths. */
  readonly files: { readonly ca: string; readonly cert: string; readonly key: string };
}

/**
 * Issue a client certificate. A copy is kept in `pki/clients/NAME`, so that it can be revoked. The key is kept there
 * only if `out` is not set.
 * @throws QuorateError E_CLIENT_NAME, E_CERT_LIFETIME, E_TLS_EXISTS, and the errors of opening the CA
 */
export async function issueClient(
  spec: Spec,
  name: string,
  request: ClientRequest = {},
  options: AuthorityOptions = {},
): Promise<IssuedClient> {
  const { tls } = spec;
  invariant(tls !== undefined, `${spec.name} has TLS`);
  demandName(spec, name, request.commonName ?? name);
  if ((await holdersOf(spec, name, options)).includes("person")) throw taken(name, "a person's certificate");
  const commonName = request.withoutCommonName === true ? "" : (request.commonName ?? name);
  const succession = successionOf(spec, tls, options);
  const ca = succession.signing();
  if (request.days !== undefined)
    demandWithin((await ca.signer()).validity, request.days, nowOf(options), `--days ${String(request.days)}`);
  const { out, organizations } = request;
  const unit = commonName === "" ? name : undefined;
  const profile = { commonName, organizations, unit, usages: ["clientAuth"] as const, names: [] };
  const called = out === undefined ? "client" : name;
  const issued = await issueSet({ [called]: profile }, { spec, tls, ca, options }, request.days);
  const { "ca.pem": trusted = "", [`${called}.pem`]: cert = "" } = issued;
  const folder = join(clientsFolder(spec), name);
  if (out !== undefined) await exportFiles(out, issued);
  await publishSet(folder, out === undefined ? issued : { "ca.pem": trusted, "client.pem": cert }, "keep");
  const at = out ?? join(folder, "live");
  const files = { ca: join(at, "ca.pem"), cert: join(at, `${called}.pem`), key: join(at, `${called}-key.pem`) };
  const isOfOldCa = await signsWithOldCa(succession);
  return { cert, commonName, files, ...(isOfOldCa && { isOfOldCa }) };
}

/**
 * Issue a person's certificate, under a name whose revocation concerns nobody else.
 * @returns files: the set with which that person's machine connects
 * @throws QuorateError E_CLIENT_NAME, and the errors of opening the CA
 */
export async function issueForPerson(
  spec: Spec,
  person: Person,
  options: AuthorityOptions = {},
): Promise<{ readonly files: SetFiles; readonly isOfOldCa: boolean }> {
  const [{ tls }, { name }] = [spec, person];
  invariant(tls !== undefined, `${spec.name} has TLS`);
  demandName(spec, name, rootCommonName);
  if (name === rootCommonName) throw taken(name, "the shared certificate");
  if (spec.members.some((member) => member.name === name)) throw taken(name, "a member");
  if (name.startsWith("export-")) throw taken(name, "the certificate of an exported client");
  if ((await holdersOf(spec, name, options)).includes("client")) throw taken(name, "a client's certificate");
  const cas = successionOf(spec, tls, options);
  return { files: await issuePerson(person, { spec, tls, cas, options }), isOfOldCa: await signsWithOldCa(cas) };
}

async function signsWithOldCa(succession: Succession): Promise<boolean> {
  const { desired, signing } = await succession.trustAnchors();
  return signing.length > 0 && desired.length > 0 && !signing.some((root) => desired.includes(root));
}

/** Who has the certificates of this name that have neither ended nor been revoked. */
async function holdersOf(spec: Spec, name: string, options: AuthorityOptions): Promise<("person" | "client")[]> {
  const revoked = revokedSerials(pkiFolder(spec));
  return (await issuedClients(spec))
    .flatMap((issued) => (issued.name === name ? readableCertificates(issued.cert).slice(0, 1) : []))
    .filter(({ serialNumber, validTo }) => !revoked.has(serialNumber) && Date.parse(validTo) > nowOf(options))
    .map((leaf) => (personOf(leaf) === undefined ? "client" : "person"));
}

const taken = (name: string, by: string): QuorateError =>
  new QuorateError(
    "E_CLIENT_NAME",
    `${JSON.stringify(name)}: is the name of ${by}, so both would be revoked together`,
    {
      where: name,
      next: "choose another name",
    },
  );

/** The name is also a file name: no slash, no leading dot, no character that a shell or a reader could misread. */
const plainName = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/;

function demandName(spec: Spec, name: string, commonName: string): void {
  const refuse = (found: string, why: string, expected: string): never => {
    throw new QuorateError("E_CLIENT_NAME", `${JSON.stringify(found)}: ${why}`, { where: name, expected, found });
  };
  if (!plainName.test(name) || name === "ca")
    refuse(name, "is not a name for a client certificate", "up to 63 letters, digits, dots, dashes and underscores");
  if (commonName === "" || commonName.length > 64 || /\p{Cc}/u.test(commonName)) {
    refuse(commonName, "is not a common name", "1 to 64 characters, none of them a control character");
  }
  if (commonName === peerNameOf(spec)) {
    refuse(
      commonName,
      "is the common name of the members: a client with it could connect to peer ports",
      "another common name",
    );
  }
}
