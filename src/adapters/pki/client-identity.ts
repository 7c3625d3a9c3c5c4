/** quorate's own client certificate: issued, supplied, or a member's supplied one that clients can use too. */
import { join } from "node:path";
import { inspect } from "node:util";
import type { Authority, ClientIdentity } from "./authority.ts";
import { nowOf, readSkews } from "./ca.ts";
import type { TrustContext } from "./ca-succession.ts";
import type { SuppliedPair } from "../../cluster-file/spec.ts";
import { checkLeaf, clientNeeds } from "./check-given.ts";
import { clockFault } from "../../base/tls/clock-skew.ts";
import { verdictOn, type Requirement } from "./judge.ts";
import { issuePerson } from "./issue-person.ts";
import { issueSet } from "./leaf.ts";
import { ownCertificate } from "./own-certificate.ts";
import { peerProbe, storedPeerProbe } from "./peer-probe.ts";
import { certificatesIn, validityOf } from "./pem.ts";
import { ownPerson, personIn } from "./person.ts";
import { throwAny } from "./problems.ts";
import { probeProfile, rootProfile, type Profile } from "./profile.ts";
import { revokedSerials } from "./revocation-record.ts";
import { Secret } from "./secret.ts";
import { publishSet, readLive, type SetFiles } from "./sets.ts";
import { keysFit } from "./trust-files.ts";

const personalFiles = ["ca.pem", "root.pem", "root-key.pem"] as const;
const clientFiles = [...personalFiles, "probe.pem", "probe-key.pem"] as const;

type ClientPart = Pick<Authority, "client" | "storedClient">;

export function clientIdentity(context: TrustContext): ClientPart {
  const { spec, tls, cas, peerCa, options } = context;
  const folder = join(context.folder, "client");
  const fitting = remembered();
  const paired = remembered();

  async function storedFiles(): Promise<SetFiles | undefined> {
    const files = await readLive(folder, ownPerson(spec) === undefined ? clientFiles : personalFiles);
    if (files === undefined) return undefined;
    return paired(textsIn(files), () => keysFit(files, "probe.pem" in files ? ["root", "probe"] : ["root"]))
      ? files
      : undefined;
  }

  /** Whether the stored pairs are valid and issued by the CA that signs now. If it cannot sign, renewal may be due. */
  function fit(files: SetFiles): boolean {
    const ca = cas.signing();
    const trusted = ca.trusted();
    if (trusted === undefined) return false;
    const [now, revoked] = [nowOf(options), revokedSerials(context.folder)];
    const minute = String(Math.floor(now / 60_000));
    return fitting([...textsIn(files), trusted, ...revoked, minute], () => {
      const measure = { trusted: certificatesIn(trusted, ca.file), now, renewAt: tls.renewAt, revoked };
      // If quorate cannot sign, it uses any pair that the members accept, such as a member's own.
      const need = (what: string, profile: Profile): Requirement => ({
        ...{ ...profile, what },
        ...(!ca.canSign() && { commonName: undefined }),
      });
      const pairs = new Map([[need("root", rootProfile), files["root.pem"] ?? ""]]);
      if ("probe.pem" in files) pairs.set(need("probe", probeProfile(spec)), files["probe.pem"] ?? "");
      const { state } = verdictOn(pairs, trusted, measure);
      return state === "ok" || (state === "renewal-due" && !ca.canSign());
    });
  }

  /** Nothing can be issued then, and the cluster must still be observed. */
  function isCaExpired(): boolean {
    const pem = cas.desired.trusted();
    if (pem === undefined) return false;
    return certificatesIn(pem, cas.desired.file).every((ca) => validityOf(ca).notAfter.getTime() < nowOf(options));
  }

  async function issue(): Promise<ClientIdentity> {
    const stored = await storedFiles();
    // A cluster that leaves a supplied CA gets its own one first. That begins a rotation, in which the stored pair stays.
    if (stored !== undefined && cas.desired.trusted() === undefined) await cas.desired.signer();
    if (stored !== undefined && (fit(stored) || isCaExpired())) return identity(await withTrusted(stored));
    if (stored !== undefined && mustStay()) return identity(await withTrusted(stored));
    // A wrong clock must not replace the certificate with which this machine can still connect.
    if (stored !== undefined && clockFault(await readSkews(options)) !== undefined)
      return identity(await withTrusted(stored));
    const person = ownPerson(spec);
    const files = await (person === undefined
      ? issueSet({ root: rootProfile, probe: probeProfile(spec) }, { ...context, ca: cas.signing() })
      : issuePerson({ ...person, hasCaKey: true }, context));
    await publishSet(folder, files);
    return identity(files);
  }

  /** One that cannot be replaced here is still used, so that commands can say that the members refuse it. */
  function mustStay(): boolean {
    const own = ownCertificate(context);
    if (own === undefined || own.canRenew) return false;
    return own.person !== undefined || own.revokedAt !== undefined || Date.parse(own.notAfter) < nowOf(options);
  }

  /** Add the CAs that are trusted now to the stored pairs. The result is written only if `cas.json` exists. */
  async function withTrusted(stored: SetFiles): Promise<SetFiles> {
    const trusted = cas.trusted() ?? "";
    if (trusted === stored["ca.pem"]) return stored;
    const files = { ...stored, "ca.pem": trusted };
    if (cas.isRecorded()) await publishSet(folder, files);
    return files;
  }

  function identity(files: SetFiles): ClientIdentity {
    const live = join(folder, "live");
    const person = personIn(files["root.pem"]);
    return sealed({
      ...{ ca: files["ca.pem"]!, cert: files["root.pem"]!, key: files["root-key.pem"]! },
      probe: person === undefined ? { cert: files["probe.pem"]!, key: files["probe-key.pem"]! } : undefined,
      ...(person !== undefined && { person }),
      // quorate's own two certificates always differ.
      ...(files["root.pem"] === files["probe.pem"] && { isBorrowed: true }),
      files: { ca: join(live, "ca.pem"), cert: join(live, "root.pem"), key: join(live, "root-key.pem") },
    });
  }

  /** The supplied client pair. If there is none and quorate can neither sign nor has a person's: a member's pair. */
  const suppliedPair = (): SuppliedPair | undefined =>
    tls.suppliedClient ??
    (cas.desired.canSign() || ownPerson(spec) !== undefined ? undefined : Object.values(tls.supplied ?? {})[0]);

  async function suppliedIdentity(pair: SuppliedPair): Promise<ClientIdentity> {
    const trusted = await cas.demandTrusted();
    const checked = await checkLeaf(pair, clientNeeds, certificatesIn(trusted, cas.desired.file), nowOf(options));
    throwAny(checked.problems);
    const { cert, key } = checked;
    // A peer listener compares the names in a certificate with the client's address. A certificate without names passes
    // from any address, so it can also be the probe.
    const probe = checked.certificate?.subjectAltName === undefined ? { cert, key } : undefined;
    return sealed({ ca: trusted, cert, key, probe, files: { ca: cas.desired.file, ...pair } });
  }

  function client(): Promise<ClientIdentity> {
    const supplied = suppliedPair();
    return supplied === undefined ? issue() : suppliedIdentity(supplied);
  }

  async function storedClient(): Promise<ClientIdentity | undefined> {
    const supplied = suppliedPair();
    if (supplied !== undefined) return suppliedIdentity(supplied);
    const files = await storedFiles();
    return files === undefined ? undefined : identity({ ...files, "ca.pem": cas.trusted() ?? files["ca.pem"]! });
  }

  if (peerCa === undefined) return { client: shared(client), storedClient: shared(storedClient) };
  return {
    client: shared(async () => {
      const own = await client();
      return own.person === undefined ? sealed({ ...own, probe: await peerProbe(context, peerCa) }) : own;
    }),
    storedClient: shared(async () => {
      const stored = await storedClient();
      return stored && sealed({ ...stored, probe: await storedPeerProbe(context) });
    }),
  };
}

/** Calls that begin while another one is running get its result. */
function shared<T>(make: () => Promise<T>): () => Promise<T> {
  let underWay: Promise<T> | undefined;
  return () => (underWay ??= make().finally(() => (underWay = undefined)));
}

const textsIn = (files: SetFiles): string[] => clientFiles.map((name) => files[name] ?? "");

/** Cache the last result while the inputs stay the same: each connection needs the check, which takes milliseconds. */
function remembered(): (of: readonly string[], judge: () => boolean) => boolean {
  let last: { readonly of: string; readonly verdict: boolean } | undefined;
  return (of, judge) => {
    const all = JSON.stringify(of);
    if (last?.of !== all) last = { of: all, verdict: judge() };
    return last.verdict;
  };
}

/** An identity whose keys are redacted when it is printed or serialised. */
export const sealed = ({ probe, ...main }: ClientIdentity): ClientIdentity =>
  redacting({ ...main, probe: probe && redacting(probe) });

function redacting<T extends { key: string }>(value: T): T {
  const shown = (): object => ({ ...value, key: new Secret(value.key) });
  return Object.defineProperties(value, { toJSON: { value: shown }, [inspect.custom]: { value: shown } });
}
