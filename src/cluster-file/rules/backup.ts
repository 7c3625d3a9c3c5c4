/** Values of `backup` are not quoted in problems: a misplaced one may be a secret. */
import { faultOfTimes, timesForms } from "../backup-times.ts";
import { operatorPath } from "../file-context.ts";
import type { Problem, YamlPath } from "../problem.ts";
import { parseDuration } from "../quantities.ts";
import type { Candidate } from "../resolve/resolve.ts";
import { parseVault, vaultForms } from "../vault-url.ts";

/** A connection file has these parts too. */
interface WithBackup extends Pick<Candidate, "context"> {
  readonly file: Pick<Candidate["file"], "backup" | "hosts">;
  readonly spec: Pick<Candidate["spec"], "backup" | "stateDir" | "members">;
}

export function backup({ file: { backup: written, hosts }, spec, context }: WithBackup): Problem[] {
  if (written === undefined || spec.backup === undefined) return [];
  const { recipients, passphraseFile, caKey, controlPlane, ping, timeoutMs, rehearseEveryMs = Infinity } = spec.backup;
  const problems: Problem[] = [];
  const report = (path: YamlPath, message: string, expected: string): void =>
    void problems.push({ code: "E_SPEC", path: ["backup", ...path], message, expected });
  const destroyed = [
    ...["pki", "members", "bin"].map((name) => `${spec.stateDir}/${name}`),
    ...spec.members.flatMap(({ paths }) => [paths.data, paths.wal ?? paths.data, paths.state]),
  ];
  const seen = new Set<string>();
  const demandRule = (path: YamlPath, keep: typeof written.keep): void => {
    if (keep !== undefined && !Object.values(keep).some((count) => Number(count) > 0))
      report([...path, "keep"], "no rule keeps a backup", "for example { last: 24, daily: 7 }");
  };
  for (const [index, location] of (written.to ?? []).entries()) {
    const isText = typeof location === "string";
    const vault = parseVault(isText ? location : location.url, (path) => operatorPath(context, path));
    const at = isText ? ["to", index] : ["to", index, "url"];
    if (!isText) demandRule(["to", index], location.keep);
    if (typeof vault === "string") report(at, `this is not a backup location: ${vault}`, vaultForms);
    else if (seen.has(vault.url)) report(at, "this backup location is listed twice", "different backup locations");
    else if (destroyed.some((folder) => `${vault.path}/`.startsWith(`${folder}/`)))
      report(at, "this backup location is in a directory that `quorate destroy` removes", "a directory of its own");
    else seen.add(vault.url);
  }
  if (written.to?.length === 0) report(["to"], "no backup location is listed", vaultForms);
  for (const field of ["every", "verify-every", "timeout"] as const)
    if ((parseDuration(written[field] ?? "") ?? Infinity) < 1_000) report([field], "this is too short", "1s or more");
  if (rehearseEveryMs < 60_000) report(["rehearse-every"], "this is too short", "1m or more");
  if (timeoutMs > 86_400_000) report(["timeout"], "this is too long", "1d or less");
  demandRule([], written.keep);
  const fault = written.at === undefined ? undefined : faultOfTimes(written.at);
  if (fault !== undefined) report(["at"], fault, timesForms);
  else if (written.at !== undefined && written.every !== undefined)
    report(["at"], "`at` and `every` are two schedules", "only one of them");
  if (ping !== undefined && "url" in ping && !isHttpUrl(ping.url.reveal()))
    report(["ping"], "this is no http or https URL", "a URL that begins with http:// or https://");
  else if (ping !== undefined && written.every === undefined && written.at === undefined)
    report(["ping"], "only a schedule sends the ping", "`every` or `at` beside it");
  if (written.encrypt !== undefined && recipients.length > 0 === (passphraseFile !== undefined))
    report(["encrypt"], "age encrypts either for recipients or with a passphrase", "`recipients` or `passphrase-file`");
  for (const [index, recipient] of recipients.entries())
    if (!/^age1[0-9a-z]{58,}$/.test(recipient))
      report(["encrypt", "recipients", index], "this is not an age recipient", "age1…, as `age-keygen -y` prints it");
  if (caKey && written.encrypt === undefined)
    report(["ca-key"], "the CA's key is stored only in encrypted backups", "`encrypt` beside it");
  if (controlPlane === true && hosts !== "kubeadm")
    report(["control-plane"], "only a cluster of kubeadm has files of a control plane", "`hosts: kubeadm`");
  else if (controlPlane === true && written.encrypt === undefined)
    report(["control-plane"], "the control plane's keys are stored only in encrypted backups", "`encrypt` beside it");
  return problems;
}

const isHttpUrl = (text: string): boolean => /^https?:\/\/\S+$/i.test(text) && URL.canParse(text);
