/** Directories of this machine as hosts, with the real scripts and with certificates by OpenSSL. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import type { Host, PemFile } from "../../src/adapters/host/host.ts";
import { findCaKeys, type KeySources } from "../../src/jobs/certs/on-hosts/ca-keys.ts";
import { decideRenewal, type RenewalChoice } from "../../src/jobs/certs/on-hosts/decide.ts";
import { leavesOn } from "../../src/jobs/certs/on-hosts/leaves.ts";
import { replaceCertificates } from "../../src/jobs/certs/on-hosts/renew.ts";
import type { FileRenewal } from "../../src/jobs/certs/on-hosts/report.ts";
import type { HostSurvey } from "../../src/jobs/certs/on-hosts/survey.ts";
import { openBareHost } from "../../src/world/open-hosts.ts";
import { opensslCa, opensslLeaf } from "../pki/openssl.ts";
import { testFolder } from "../pki/test-folder.ts";

export const dayMs = 86_400_000;

/** The leaves of `directoryWithLeaf` have expired by then. */
export const later: number = Date.now() + 40 * dayMs;

/** It has ca.pem and etcd.pem with their keys. @param caOptions of `openssl req` */
export function directoryWithLeaf(caOptions: readonly string[] = []): string {
  const directory = testFolder();
  opensslCa(directory, "ca", ["-days", "3650", ...caOptions]);
  opensslLeaf(directory, "ca", "etcd", { names: "IP:127.0.0.1,DNS:a", extensions: ["1.2.3.4 = ASN1:UTF8String:own"] });
  return directory;
}

function localHost(): Host {
  const host = openBareHost("here", { kind: "local" });
  onTestFinished(() => host.close());
  return host;
}

export async function surveyOf(directory: string, peer = { leaf: "etcd.pem", ca: "ca.pem" }): Promise<HostSurvey> {
  const at = (name: string): string => join(directory, name);
  let files: readonly PemFile[] = [];
  await localHost().act([{ do: "read-pem-files", paths: [at("etcd.pem")], answer: (read) => (files = read) }]);
  return {
    name: directory,
    found: undefined,
    clients: [],
    leaves: [
      { use: "server", path: at("etcd.pem") },
      { use: "peer", path: at(peer.leaf) },
    ],
    trusted: { client: at("ca.pem"), peer: at(peer.ca) },
    keys: [at("etcd-key.pem")],
    crls: [],
    files,
  };
}

export async function renew(
  hosts: readonly HostSurvey[],
  sources: Partial<KeySources> = {},
  choice: RenewalChoice = {},
): Promise<FileRenewal[]> {
  const usual: KeySources = { hosts, files: [], passphrase: undefined, read: (_, path) => readFile(path) };
  const keys = await findCaKeys(leavesOn(hosts, later), { ...usual, ...sources });
  const renewed: FileRenewal[] = [];
  await replaceCertificates(decideRenewal(hosts, choice, later).renewals, keys, localHost, (file) =>
    renewed.push(file),
  );
  return renewed;
}
