/** The findings about certificates. Where real peers have tried a file, their result wins over the rules. */
import { byHand, namesText } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { lineOf } from "../../base/versions/versions.ts";
import type { CertificateFault, PeerTrial } from "../../data/upgrade/member-tls.ts";
import { memberAt, type Site } from "../../platforms/site.ts";
import { known, line, say } from "../../platforms/words.ts";
import type { Draft, SeenUpgrade } from "./check.ts";
import { shownTarget } from "./target.ts";

const id = "certificate-rejected";

const isTried = ({ flag }: CertificateFault): boolean => flag.startsWith("peer-") && flag !== "peer-crl-file";

export function certificateFindings(seen: SeenUpgrade, site: Site): Draft[] {
  const { faults: byRules = [], unread = [], peerTrial } = seen.certificates ?? {};
  const faults = peerTrial?.kind === "connected" ? byRules.filter((fault) => !isTried(fault)) : byRules;
  const renewed = (seen.diagnosis?.findings ?? [])
    .flatMap(({ remedies }) => remedies)
    .flatMap((remedy) => (remedy.kind === "renew-certificates" ? remedy.members : []));
  const left = faults.filter(({ member, mend }) => mend !== "renew" || !renewed.includes(member));
  return [
    ...faultFindings(left, shownTarget(seen), site),
    ...(peerTrial === undefined || faults.some(isTried) ? [] : trialFindings(peerTrial, seen)),
    ...unread.map(unreadFinding),
  ];
}

export const unreadFinding = ({ member, paths }: { member: string; paths: readonly string[] }): Draft => ({
  kind: "unseen",
  id: "certificates",
  members: [member],
  what: `its certificates and keys: ${namesText(paths)} could not be read`,
  remedies: [
    byHand`check that these files exist and that your user may read them, since etcd needs them at its start; in a pod, quorate can check only files from Secrets and ConfigMaps`,
  ],
});

/** Members that have the same fault at the same path share one finding. */
export function faultFindings(faults: readonly CertificateFault[], to: string, site: Site): Draft[] {
  const byText = new Map<string, Draft>();
  for (const fault of faults) {
    const what =
      fault.mend === "trust" ? `${fault.path} ${fault.reason}` : `etcd ${to} rejects ${fault.path}: it ${fault.reason}`;
    const members = [...new Set([...(byText.get(what)?.members ?? []), fault.member])];
    byText.set(what, { kind: "obstacle", id, members, what, remedies: [remedyFor(fault, members, site)] });
  }
  return [...byText.values()];
}

function remedyFor({ mend, path, member }: CertificateFault, members: readonly string[], site: Site): Remedy {
  if (mend === "renew") return { kind: "renew-certificates", members, isForced: true };
  if (mend === "trust") return byHand`append the earlier CA to that file, until every client has a new certificate`;
  if (mend === "replace") return byHand`correct that with the tool that has issued the certificates`;
  const file = known(memberAt(site, member).origin?.isFromRuntime === true ? undefined : path, "CRL_FILE");
  const convert = line("openssl", "crl", "-in", file, "-outform", "DER", "-out", file);
  return say`convert it for ${namesText(members)} with ${convert}, which both versions read, and write later CRLs in DER too`;
}

function trialFindings(trial: PeerTrial, { members }: SeenUpgrade): Draft[] {
  if (trial.kind === "rejected") {
    const remedies = [byHand`correct the certificate or the setting that etcd names`];
    return [{ kind: "obstacle", id, members: trial.members, what: trial.reason, remedies }];
  }
  if (trial.kind === "undecided") {
    const remedies = [byHand`repeat the check on a machine that is less busy`];
    return [
      {
        kind: "unseen",
        id: "certificates",
        members: [],
        what: `whether the peers accept each other: ${trial.reason}`,
        remedies,
      },
    ];
  }
  const warning = { kind: "warning", id: "certificates-untried", members: [] } as const;
  if (trial.kind === "left-out") {
    const what = `the peer certificates were checked by rules, and not with real etcd: ${trial.reason}`;
    return [
      { ...warning, what, remedies: [byHand`upgrade one member first, and look for rejected connections in all logs`] },
    ];
  }
  const tried = trial.versions.map(lineOf);
  const old = members.find(({ version }) => version !== undefined && !tried.includes(lineOf(version)))?.version;
  if (old === undefined) return [];
  const what = `peers of the new version accept each other, but none was tried with a peer of ${old}`;
  return [
    { ...warning, what, remedies: [byHand`put a directory with etcd ${old} and its etcdctl or etcdutl on PATH too`] },
  ];
}
