/** Certificates that etcd has made itself, with --auto-tls. No CA has signed them, so none can renew them. Pure. */
import type { X509Certificate } from "node:crypto";
import { posix } from "node:path";
import type { PemFile } from "../../../adapters/host/host.ts";
import { adviceWord } from "../../../base/errors/advice.ts";
import { nameOf } from "../../connect/discovery/discovered-member.ts";
import { certificatesOf, fileAt, stateByDates } from "./leaves.ts";
import type { LeafUse } from "./report.ts";
import type { HostSurvey } from "./survey.ts";

export interface SelfMade {
  readonly use: LeafUse;
  readonly file: PemFile;
  readonly certificate: X509Certificate;
}

export const selfMadeOn = (host: HostSurvey): SelfMade[] =>
  (host.selfMade ?? []).flatMap(({ use, path }) => {
    const file = fileAt(host, path);
    const [certificate] = certificatesOf(file);
    return file === undefined || certificate === undefined ? [] : [{ use, file, certificate }];
  });

/** @returns a sentence with the steps by hand, if one of them needs renewal */
export function selfMadeLeft(host: HostSurvey, isForced: boolean, now: number): string[] {
  const due = selfMadeOn(host).find(({ certificate }) => isForced || stateByDates(certificate, now) !== "valid");
  if (due === undefined) return [];
  const fixtures = posix.resolve(due.file.path, "../..");
  const kept = `${fixtures}.${new Date(now).toISOString().slice(0, 10)}`;
  const member = host.found === undefined ? "etcd" : nameOf(host.found.member);
  return [
    `${host.name}:${fixtures} is not renewed: etcd has made these certificates itself (--auto-tls). ` +
      `Run \`mv ${adviceWord(fixtures)} ${adviceWord(kept)}\` there, restart ${member}, and wait until it serves ` +
      "before you go on to another member.",
  ];
}
