/** The `tls` part: valid lifetimes, and no missing certificate, key or CA. */
import { count } from "../../base/errors/count.ts";
import { parseDuration } from "../quantities.ts";
import { quoted, type Problem } from "../problem.ts";
import { isShared, writtenTls } from "../resolve/tls.ts";
import type { Candidate } from "../resolve/resolve.ts";

const day = 86_400_000;

export function tls(candidate: Candidate): (Problem | undefined)[] {
  return candidate.spec.tls === undefined || candidate.file.hosts === "kubeadm"
    ? []
    : [...lifetimes(candidate), subject(candidate), ...given(candidate), revocation(candidate)];
}

const problem = (path: readonly string[], message: string, rest: Partial<Problem>): Problem => ({
  ...{ code: "E_SPEC_TLS", path: ["tls", ...path], message },
  ...rest,
});

function lifetimes({ spec, file }: Candidate): (Problem | undefined)[] {
  const written = writtenTls(file)?.validity;
  const problems = (["ca", "leaf"] as const).flatMap((key): Problem | [] => {
    const text = written?.[key];
    const days = (parseDuration(text ?? "1d") ?? day) / day;
    if (text === undefined || (Number.isInteger(days) && days >= 1 && days <= 36_500)) return [];
    const message =
      days > 36_500
        ? "certificates are valid for at most 100 years"
        : "certificates are valid for whole days, at least one";
    return problem(["validity", key], message, { expected: "1d to 100y, whole days", found: quoted(text) });
  });
  const { caDays = 0, leafDays = 0, renewAt = 0.33 } = spec.tls ?? {};
  const outlives = `certificates would outlive their CA: ${count(leafDays, "day")} against ${caDays}`;
  const isLonger = problems.length === 0 && spec.tls?.ca.kind === "own" && leafDays > caDays;
  return [
    ...problems,
    isLonger
      ? problem(["validity", written?.leaf === undefined ? "ca" : "leaf"], outlives, {
          expected: `at most ${count(caDays, "day")}`,
          found: count(leafDays, "day"),
          next: `write at most ${caDays}d for \`leaf\`, or more for \`ca\``,
        })
      : undefined,
    renewAt <= 0 || renewAt >= 1
      ? problem(["renew-at"], "renew-at has to lie between 0 and 1", {
          expected: "for example 0.33",
          found: String(renewAt),
        })
      : undefined,
  ];
}

/** etcd reads its CRL from one file, which either quorate or the operator can manage, but not both. */
function revocation({ spec }: Candidate): Problem | undefined {
  const own = ["client-crl-file", "peer-crl-file"].find((name) => spec.etcd.settings[name] !== undefined);
  if (spec.tls?.revocation !== true || own === undefined) return undefined;
  return problem(["revocation"], `quorate cannot manage the CRL while ${own} names another one`, {
    expected: "one of the two",
    found: `tls.revocation: true and ${own}`,
    next: "remove the setting, or `revocation`",
  });
}

function subject({ spec }: Candidate): Problem | undefined {
  const country = spec.tls?.subject.C;
  if (country === undefined || /^[A-Za-z]{2}$/.test(country)) return undefined;
  const expected = "two letters, for example JP";
  return problem(["subject", "C"], "a country has two letters", { expected, found: quoted(country) });
}

/** Checks which files the cluster file names; src/adapters/pki checks their content. */
function given({ spec, file }: Candidate): Problem[] {
  const written = writtenTls(file) ?? {};
  const { ca, certificates, client, keys } = written;
  const found = Object.keys(written).join(", ");
  const problems: Problem[] = [];
  const report = (path: readonly string[], message: string, next: string, atKey?: true): void => {
    problems.push(problem(path, message, { found, next, ...(atKey && { atKey }) }));
  };
  if (written["peer-ca"] !== undefined && ca === undefined)
    report(["peer-ca"], "a CA for peers is given without one for clients", "add `tls.ca`");
  if (written["peer-ca"] !== undefined && certificates !== undefined) {
    const message = "a given certificate serves both clients and peers, so it cannot be of two CAs";
    report(["peer-ca"], message, "remove `certificates`, and give the keys of both CAs");
  }
  const signs = ca === undefined || ca.key !== undefined;
  if (certificates === undefined) {
    const next = "add `key`, or give the certificates too";
    if (!signs) report(["ca"], "the CA is given without its key, so no certificate can be issued", next);
    if (client !== undefined && ca === undefined)
      report(["client"], "a client pair is given without the CA that signed it", "add `tls.ca.cert`");
    return problems;
  }
  if (ca === undefined)
    report(["certificates"], "certificates are given without the CA that signed them", "add `tls.ca.cert`");
  if (keys === "host")
    report(["keys"], "keys cannot be made on the hosts when certificates are given", "remove `keys` or `certificates`");
  if (isShared(certificates)) return problems;
  const names = [...spec.members, ...(spec.heal?.spares ?? [])].map((member) => member.name);
  for (const name of Object.keys(certificates).filter((key) => !names.includes(key)))
    report(["certificates", name], `there is no member ${quoted(name)}`, `known members: ${names.join(", ")}`, true);
  if (ca !== undefined && signs) return problems;
  const without = names.filter((name) => !Object.hasOwn(certificates, name)).join(", ");
  if (without !== "")
    report(["certificates"], `no certificate is given for ${without}`, "add a pair for each, or the CA's key");
  const own = "quorate itself has no client certificate and cannot issue one";
  if (client === undefined) report(["certificates"], own, "add `tls.client`, or the CA's key");
  return problems;
}
