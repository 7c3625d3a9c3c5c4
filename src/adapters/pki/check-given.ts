/** Checks whether supplied certificates and keys, of a CA or others, can serve their purpose. */
import type { X509Certificate, KeyObject } from "node:crypto";
import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { MemberSpec, SuppliedPair } from "../../cluster-file/spec.ts";
import { mismatch, problemsOf, readCertificates } from "./certificate-problems.ts";
import { chainTo, signs } from "./chain.ts";
import { purposeFaults, type Requirement, dateFaults } from "./judge.ts";
import { demandPrivate, plainKey, readKeyFile } from "./key-file.ts";
import { keyPem } from "./keys.ts";
import { subjectLine, commonNameOf } from "./pem.ts";
import { collect } from "./problems.ts";
import { dialled } from "./profile.ts";

/** The names and usages that a supplied leaf certificate must have. */
type LeafNeeds = Pick<Requirement, "names" | "usages">;

/** The requirements for a member's supplied certificate, which is both its server and its peer certificate. */
export const memberNeeds = (member: MemberSpec): LeafNeeds => ({
  names: [...new Set([...dialled(member).server, ...dialled(member).peer])],
  usages: ["serverAuth", "clientAuth"],
});

export const clientNeeds: LeafNeeds = { names: [], usages: ["clientAuth"] };

export interface CheckedLeaf {
  readonly cert: string;
  readonly key: string;
  readonly certificate: X509Certificate | undefined;
  readonly problems: readonly QuorateError[];
}

/** Check a certificate and its key. @param trusted when undefined or empty, the chain is not checked */
export async function checkLeaf(
  pair: SuppliedPair,
  needs: LeafNeeds,
  trusted: readonly X509Certificate[] | undefined,
  now: number,
): Promise<CheckedLeaf> {
  const problems: QuorateError[] = [];
  const { pem: cert, certificates } = await readCertificates(pair.cert, problems);
  await collect(problems, () => demandPrivate(pair.key, "leaf"));
  const keyText = await collect(problems, () => readKeyFile(pair.key));
  const key = keyText === undefined ? undefined : await collect(problems, () => plainKey(keyText, pair.key));
  const [leaf, ...between] = certificates;
  if (leaf !== undefined) {
    if (key !== undefined && !leaf.checkPrivateKey(key)) problems.push(mismatch(pair.key, pair.cert));
    if (trusted !== undefined && trusted.length > 0 && chainTo(trusted, leaf, between) === undefined) {
      problems.push(
        new QuorateError("E_CERT_CHAIN", `${pair.cert}: does not chain up to the supplied CA`, {
          where: pair.cert,
          expected: trusted.map((ca) => subjectLine(ca.subject)).join(" or "),
          found: `the issuer ${subjectLine(leaf.issuer)}`,
        }),
      );
    }
    problems.push(...problemsOf(pair.cert, leaf, purposeFaults(leaf, needs, now)));
  }
  return { cert, key: key === undefined ? "" : keyPem(key), certificate: leaf, problems };
}

export interface CheckedCa {
  readonly pem: string;
  readonly certificates: readonly X509Certificate[];
  readonly problems: readonly QuorateError[];
}

const replaceCa = byHand`name a valid CA in the cluster file, and run ${quorate("up")}; if the invalid CA is \`tls.ca\`, you can instead let quorate create a new CA with ${quorate("certs", "rotate-ca", "--replace-supplied")}; if this machine's clock is wrong, correct it`;

/** Check a CA file and, if a key is passed, that the key belongs to it. */
export async function checkCa(file: string, now: number, key?: { file: string; key: KeyObject }): Promise<CheckedCa> {
  const problems: QuorateError[] = [];
  const { pem, certificates } = await readCertificates(file, problems);
  const roots = certificates.filter((certificate) => signs(certificate, certificate));
  for (const certificate of certificates) {
    const who = `${file}: ${commonNameOf(certificate)}`;
    if (!certificate.ca) {
      const found = `the subject ${subjectLine(certificate.subject)}, CA:FALSE`;
      const details = { where: file, expected: "basic constraints CA:TRUE", found };
      problems.push(new QuorateError("E_CA_IS_LEAF", `${who} is not a CA certificate`, details));
      continue;
    }
    if (chainTo(roots, certificate, certificates) === undefined) {
      const details = { where: file, expected: `also the certificate of ${subjectLine(certificate.issuer)}` };
      const message = `${who} is an intermediate whose root is not in the file`;
      problems.push(new QuorateError("E_CERT_CHAIN", message, details));
    }
    const faults = dateFaults(certificate, now).map((fault) =>
      fault.code === "E_CERT_EXPIRED" ? { ...fault, remedies: [replaceCa] } : fault,
    );
    problems.push(...problemsOf(file, certificate, faults));
  }
  if (key !== undefined && certificates.length > 0 && !certificates.some((one) => one.checkPrivateKey(key.key)))
    problems.push(mismatch(key.file, file));
  return { pem, certificates, problems };
}
