/** Reads the certificate files with which a member will start. Private keys stay in memory. */
import { posix } from "node:path";
import type { Host } from "../../../adapters/host/host.ts";
import { Secret } from "../../../adapters/pki/secret.ts";
import { ifQuorateError } from "../../../base/errors/errors.ts";
import type { MemberTls } from "../../../data/upgrade/member-tls.ts";
import { peerKeyFlags } from "../../../data/upgrade/try-peers.ts";
import type { Flags } from "../../../engine/observe/flags.ts";
import { settingsOf } from "../../../engine/observe/settings/values.ts";
import type { TlsSource } from "./subject.ts";

const clientFlags = ["cert-file", "trusted-ca-file", "client-crl-file"];
const peerFlags = ["peer-cert-file", "peer-client-cert-file", "peer-trusted-ca-file", "peer-crl-file"];

interface OnHost extends Pick<TlsSource, "withKeys"> {
  /** Without it, no file with a relative path is read. */
  readonly workingDirectory?: string | undefined;
}

/** @param flags with the host's paths */
export function tlsOnHost(host: Host, flags: Flags, { withKeys, workingDirectory }: OnHost): TlsSource {
  async function read(written: string, limit?: { firstBytes: number }): Promise<string | undefined> {
    const path = written.startsWith("/") ? written : workingDirectory && posix.join(workingDirectory, written);
    let text: string | undefined;
    if (path) await host.act([{ do: "read-file", path, ...limit, answer: (found) => (text = found) }]);
    return text;
  }
  return {
    settings: settingsOf(flags),
    withKeys,
    readFile: (path) => read(path),
    canRead: async (path) => Boolean(await read(path, { firstBytes: 1 })),
  };
}

/** etcd reads the keys for JWTs only at its start, and exits without them. */
const tokenKeysIn = (authToken = ""): string[] =>
  authToken.startsWith("jwt,")
    ? authToken.split(",").flatMap((option) => /^(?:pub|priv)-key=(.+)/.exec(option)?.[1] ?? [])
    : [];

/** etcd opens no file for a listener without TLS, so those are left out. */
export async function readTls(name: string, peerUrl: string | undefined, source: TlsSource): Promise<MemberTls> {
  const { settings, withKeys } = source;
  const hasPeerTls = peerUrl?.startsWith("https:") ?? true;
  const hasClientTls = settings["listen-client-urls"]?.includes("https:") ?? true;
  const flags = [...(hasClientTls ? clientFlags : []), ...(hasPeerTls ? peerFlags : [])];
  const files = Object.fromEntries(await readFiles(flags, source));
  const keys = await readFiles(withKeys && hasPeerTls ? peerKeyFlags : [], source);
  const unread = flags.flatMap((flag) => (flag in files ? [] : settings[flag] || []));
  const keyFlags = [...(hasClientTls ? ["key-file"] : []), ...(hasPeerTls ? peerKeyFlags : [])];
  const keyPaths = [...keyFlags.flatMap((flag) => settings[flag] || []), ...tokenKeysIn(settings["auth-token"])];
  for (const path of new Set(keyPaths))
    if (!(await (source.canRead?.(path) ?? source.readFile(path)).catch(ifQuorateError))) unread.push(path);
  return {
    name,
    peerUrl,
    settings,
    files,
    keys: Object.fromEntries(keys.map(([flag, text]) => [flag, new Secret(text)])),
    unread: [...new Set(unread)],
  };
}

async function readFiles(flags: readonly string[], source: TlsSource): Promise<[flag: string, text: string][]> {
  const read: [string, string][] = [];
  for (const flag of flags) {
    const path = source.settings[flag];
    const text = path && (await source.readFile(path).catch(ifQuorateError));
    if (text) read.push([flag, text]);
  }
  return read;
}
