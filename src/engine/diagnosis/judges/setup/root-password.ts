import { refusalIn } from "../../../../adapters/etcd/keys/error-names.ts";
import { byHand, command, onlyIf, withBlank } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { dataDirOf } from "../../site-of.ts";

const spareUrl = "https://127.0.0.1:23790";

/** Neither a restore nor --force-new-cluster resets a password. A certificate with the name root needs none. */
export const rootPassword: Judge = {
  id: "root-password",
  texts: ["authentication failed, invalid user ID or password"],
  cause: "nobody has the password of root any more",
  remedy: "log in with a certificate whose CN is root, and set a new password",
  judge({ members, login, access }) {
    const member = members.find(({ api }) => api?.state === "denied" && refusalIn(api.why) !== "permission-denied");
    if (member === undefined || login?.user !== "root" || access.kind === "cluster-file") return [];
    const remedies = member.api?.url?.startsWith("https:") === true ? withOwnCa(member) : withSpareListener(member);
    return [
      {
        members: [],
        symptom: "root cannot log in",
        impact: "note",
        certainty: "possible",
        onlyQuorate: true,
        what: "the password of root may be lost; a new one can be set without it",
        test: "look where clients keep it, such as in a Secret",
        evidence: [],
        remedies: remedies.map((remedy) => onlyIf("it is lost", remedy)),
      },
    ];
  },
};

function withOwnCa({ name, api, settings }: MemberEvidence): Remedy[] {
  const login = ["--endpoints", api?.url ?? "URL", "--cacert", "CA", "--cert", "CERT", "--key", "KEY"];
  const asksCertificate: Remedy[] = [
    { kind: "set-flags", members: [name], flags: { "client-cert-auth": "true" } },
    { kind: "restart", members: [name] },
  ];
  return [
    byHand`have the CA in etcd's trusted-ca-file issue a client certificate with the CN root`,
    ...(settings?.["client-cert-auth"] === "true" ? [] : asksCertificate),
    byHand`run ${withBlank(command("etcdctl", "user", "passwd", "root", ...login))}`,
  ];
}

/** One certificate serves as the CA, the server's and the client's. The other listeners stay as they are. */
function withSpareListener(member: MemberEvidence): Remedy[] {
  const members = [member.name];
  const directory = dataDirOf(member);
  const [cert = "", key = ""] = ["crt", "key"].map(
    (ending) => `${directory?.startsWith("/") ? directory : "/tmp"}/root.${ending}`,
  );
  const subject = ["-subj", "/CN=root", "-addext", "subjectAltName=IP:127.0.0.1"];
  const issue = command(
    "openssl",
    "req",
    "-x509",
    "-newkey",
    "rsa:2048",
    "-nodes",
    "-days",
    "1",
    ...subject,
    "-out",
    cert,
    "-keyout",
    key,
  );
  const tls = { "cert-file": cert, "key-file": key, "trusted-ca-file": cert, "client-cert-auth": "true" };
  const listeners = member.settings?.["listen-client-urls"];
  const listenAt = (urls: string | undefined, change: string): Remedy =>
    urls === undefined
      ? { kind: "change-settings", members, change }
      : { kind: "set-flags", members, flags: { "listen-client-urls": urls } };
  const login = ["--endpoints", spareUrl, "--cacert", cert, "--cert", cert, "--key", key];
  return [
    byHand`on the host of ${member.name}, as etcd's user, run ${issue}`,
    { kind: "set-flags", members, flags: tls },
    listenAt(listeners && `${listeners},${spareUrl}`, `add ${spareUrl} to listen-client-urls`),
    { kind: "restart", members },
    byHand`there, run ${command("etcdctl", "user", "passwd", "root", ...login)}`,
    { kind: "remove-flags", members, flags: Object.keys(tls) },
    listenAt(listeners, `take ${spareUrl} out of listen-client-urls`),
    { kind: "restart", members },
    byHand`there, run ${command("rm", cert, key)}`,
  ];
}
