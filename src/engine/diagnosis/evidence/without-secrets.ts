/** Removes the passwords and private keys that settings, command lines and log lines may contain. Pure. */
import type { ClusterEvidence } from "./cluster-evidence.ts";

const hidden = "[redacted]";
const value = String.raw`(?:"[^"]*"|'[^']*'|[^\s,"']+)`;
const secretName = "(?:password|passwd|passphrase|secret|jwt[-_]token)";

/** The first group of each is kept. */
const secrets: readonly RegExp[] = [
  /(-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----)[\s\S]*/g,
  /(:\/\/[^\s/@:]{0,200}:)[^\s/]{1,200}(?=@)/g,
  new RegExp(String.raw`(${secretName}(?:=|":\s?|:(?=")))${value}`, "gi"),
  new RegExp(String.raw`((?:^|\s)--[\w-]{0,40}${secretName} )${value}`, "gi"),
  /((?:--user[= ]|ETCDCTL_USER=)['"]?[^\s:]{1,200}:)[^\s'"]+/g,
];

const isSecretName = new RegExp(`${secretName}$`, "i");

const textWithoutSecrets = (text: string): string =>
  secrets.reduce((rest, secret) => rest.replaceAll(secret, `$1${hidden}`), text);

/** The result has been through JSON, so it is judged exactly as it will be from a bundle. */
export function withoutSecrets(evidence: ClusterEvidence): ClusterEvidence {
  const text = JSON.stringify(evidence, (name, part: unknown) => {
    if (typeof part === "number" && !Number.isFinite(part)) return undefined;
    if (typeof part !== "string") return part;
    return isSecretName.test(name) && part !== "" ? hidden : textWithoutSecrets(part);
  });
  return JSON.parse(text) as ClusterEvidence;
}
