/** New certificates where their issuer is not known. OpenSSL signs the old ones again, so keys and names stay. */
import type { Remedy, RemedyOf } from "../../base/errors/remedy.ts";
import { isIpHost } from "../../cluster-file/any-address.ts";
import { isInContainer, isInPod } from "../signs.ts";
import { memberAt, membersAt, type Site, type SiteMember } from "../site.ts";
import { known, line, membersText, say, type Word } from "../words.ts";
import { quorate } from "../../base/errors/advice.ts";
import { replaceSelfMade } from "./self-made.ts";

interface CertificateFiles {
  readonly certificate: Word;
  readonly key: Word;
  readonly ca: Word;
}

const caKey: Word = { blank: "CA_KEY" };

export function renewCertificates(remedy: RemedyOf<"renew-certificates">, site: Site): Remedy[] {
  const { members: names, isForced, isSelfMade } = remedy;
  const members = membersAt(site, names);
  if (isSelfMade === true) return replaceSelfMade(members, site);
  if (site.quorateWords.includes("--ssh") && !members.some(isInPod)) {
    const renew = quorate("certs", "renew", ...(isForced ? ["--force"] : []));
    return [say`run ${renew}; add --ssh for each API server's host, and --ca-key if no host has the CA's key`];
  }
  const hasPeerTls = members.some(({ settings }) => settings?.["peer-cert-file"] !== undefined);
  const files = filesOf(members, hasPeerTls ? "peer-" : "");
  return [
    say`renew the peer and server certificates of ${membersText(names)} with their issuer, or each with OpenSSL 3 as follows`,
    ...signAgain(files),
  ];
}

export function addAddress({ member, address }: RemedyOf<"add-certificate-address">, site: Site): Remedy[] {
  const files = filesOf([memberAt(site, member)], "peer-");
  const show = line("openssl", "x509", "-in", files.certificate, "-noout", "-ext", "subjectAltName");
  const entry = address === undefined ? "IP:ADDRESS" : `${isIpHost(address) ? "IP" : "DNS"}:${address}`;
  return [
    say`give ${member} a certificate that also names ${address ?? "that address"}, from its issuer or with OpenSSL 3 as follows`,
    say`write subjectAltName=${entry} into names.ext, and append each name that ${show} shows, as ",IP:…" or ",DNS:…"`,
    ...signAgain(files, "-extfile", "names.ext"),
  ];
}

export function renewCa(site: Site): Remedy[] {
  const { ca } = filesOf(site.members, "peer-");
  const sign = line("openssl", "x509", "-in", ca, "-signkey", caKey, "-days", "3650", "-out", "new-ca.crt");
  return [
    { ...say`renew the CA with ${sign}`, if: "you have the CA's key" },
    { ...say`make a new CA, and new certificates`, otherwise: true },
    say`put the new files in place of the old ones, for every member and client`,
    ...loadNewCa(site),
  ];
}

/** A member cannot rejoin others that still run with the expired CA, or with an expired certificate of its own. */
function loadNewCa(site: Site): Remedy[] {
  if (!site.quorateWords.includes("--ssh") || site.members.some(isInPod)) return [{ kind: "restart", members: [] }];
  const renew = say`run ${quorate("certs", "renew")}, for certificates that have expired too`;
  return [{ kind: "stop", members: [] }, renew, { kind: "start", members: [] }];
}

function signAgain({ certificate, key, ca }: CertificateFiles, ...options: readonly string[]): Remedy[] {
  const x509 = ["openssl", "x509", "-copy_extensions", "copy"];
  const issuer = ["-CA", ca, "-CAkey", caKey, "-days", "365"];
  return [
    say`run ${line(...x509, "-x509toreq", "-in", certificate, "-key", key, "-out", "new.csr")}`,
    say`run ${line(...x509, "-req", "-in", "new.csr", ...issuer, ...options, "-out", "new.crt")}`,
    say`keep a copy of the old file, and replace its first certificate with new.crt; etcd needs no restart for that`,
  ];
}

function filesOf(members: readonly SiteMember[], prefix: "peer-" | ""): CertificateFiles {
  return {
    certificate: known(commonPath(members, `${prefix}cert-file`), "CERT_FILE"),
    key: known(commonPath(members, `${prefix}key-file`), "KEY_FILE"),
    ca: known(commonPath(members, `${prefix}trusted-ca-file`), "CA_FILE"),
  };
}

/** A path in a container, or a relative one, leads nowhere in the operator's shell. */
function commonPath(members: readonly SiteMember[], flag: string): string | undefined {
  if (members.some((member) => isInPod(member) || isInContainer(member))) return undefined;
  const [path, ...others] = new Set(members.map(({ settings }) => settings?.[flag]));
  return others.length === 0 && path?.startsWith("/") === true ? path : undefined;
}
