/** Public charts, roles and Compose files have these quirks. A case has at most one, so that a failure points to it. */
import type { Traits } from "./case.ts";

const anywhere = (): boolean => true;
const onUnits = ({ seenFrom }: Base): boolean => seenFrom === "ssh" || seenFrom === "host";
const hasCertificates = ({ security }: Base): boolean => security === "mutual" || security === "wildcard";

type Base = Omit<Traits, "quirk">;

export const quirks = [
  "none",
  /** `--wal-dir` is inside the data directory. */
  "wal-inside",
  /** `--wal-dir` is beside the data directory. */
  "wal-apart",
  /** No setting names the data directory, so it is NAME.etcd in the working directory. */
  "default-directory",
  /** Every member advertises 127.0.0.1 to clients. */
  "advertises-loopback",
  /** Every member advertises 0.0.0.0 to clients. */
  "advertises-any",
  /** Every member also listens on 127.0.0.1 without TLS, and advertises both URLs. */
  "second-client-url",
  "other-ports",
  /** A single member has never had a setting for peers. */
  "standalone",
  /** Only the clients have TLS. */
  "plain-peers",
  /** The members ask clients for no certificate. */
  "anonymous-clients",
  /** The peers' certificates are from another CA than those for clients. */
  "peer-authority",
  /** The history is compacted after the backup. */
  "compacted",
  /** etcd logs only errors. */
  "quiet-log",
  /** etcd logs to a file, and not to the journal. */
  "log-file",
  /** The unit has `Type=simple` and `Restart=always`, and runs as root. */
  "simple-unit",
  "no-restart",
  /** The unit restarts at once, until systemd gives up. */
  "start-limit",
  /** A shell starts etcd, with the data directory as its working directory. */
  "shell-start",
] as const;

export type Quirk = (typeof quirks)[number];

/** The sites of containers have one volume, one CA and fixed ports. */
const needs: Readonly<Record<Quirk, (traits: Base) => boolean>> = {
  none: anywhere,
  "wal-inside": anywhere,
  "wal-apart": onUnits,
  "default-directory": onUnits,
  "advertises-loopback": anywhere,
  "advertises-any": anywhere,
  "second-client-url": ({ listeners }) => listeners === "own",
  "other-ports": onUnits,
  standalone: ({ members, bootstrap, history }) => members === 1 && bootstrap === "stripped" && history === "fresh",
  "plain-peers": hasCertificates,
  "anonymous-clients": hasCertificates,
  "peer-authority": (traits) => onUnits(traits) && hasCertificates(traits),
  compacted: anywhere,
  "quiet-log": anywhere,
  "log-file": onUnits,
  "simple-unit": onUnits,
  "no-restart": onUnits,
  "start-limit": onUnits,
  "shell-start": onUnits,
};

export const fitsQuirk = (traits: Base, quirk: Quirk): boolean => needs[quirk](traits);

/** @returns the directory of the WAL, for a data directory as the member or as this process finds it */
export function walDirectoryOf({ quirk }: Traits, data: string): string {
  if (quirk === "wal-apart") return `${data}-log/wal`;
  return quirk === "wal-inside" ? `${data}/wal` : `${data}/member/wal`;
}
