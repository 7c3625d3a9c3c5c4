/**
 * The digest by which a process shows its settings. Every release must recognize the digests of the earlier ones:
 * otherwise a newer quorate alone would restart all members. It covers what etcd reads only at its start: version,
 * settings, addresses and trusted CAs. Bootstrap settings lie in `bootstrap.env`, so a change of members changes no
 * unit. That file is removed once the member serves, and systemd starts no member that has neither it nor data.
 */
import { digestOf } from "../../base/files/digest.ts";

/** What the cluster file asks of a process. The text of its unit or run script is no part of it. */
export interface ProcessSettings {
  readonly argv: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly user: { readonly owner: string; readonly group: string };
  readonly files: number;
  readonly memory: number | undefined;
}

/**
 * What each release has digested for today's settings, newest first. When a change of quorate alters the digest, for
 * example a new default flag, add a line that undoes the change. test/releases compares them with the releases.
 */
const digested: readonly ((settings: ProcessSettings) => object)[] = [
  ({ argv, environment, user, files, memory }) => ({ argv, environment, clean: true, user, files, memory }),
  ({ argv, environment, user, files, memory }) => ({ argv, environment, user, files, memory }),
];

/**
 * @param present the configuration digest that the member has now
 * @param presentPeerName the name that it demands of peers now. Up to 0.2.0, the digest of an adoption with supplied
 * certificates left that flag out
 * @returns the member's present digest if it stands for these settings, so that it keeps running; else the newest
 */
export function settingsDigest(
  settings: ProcessSettings,
  present: string | undefined,
  presentPeerName?: string,
): string {
  const argv = settings.argv.filter((word) => word !== `--peer-cert-allowed-cn=${presentPeerName}`);
  const forms = presentPeerName === undefined ? [settings] : [settings, { ...settings, argv }];
  const digests = forms.flatMap((form) => digested.map((partOf) => digestOf(JSON.stringify(partOf(form)))));
  return digests.find((digest) => present?.startsWith(digest)) ?? digests[0]!;
}
