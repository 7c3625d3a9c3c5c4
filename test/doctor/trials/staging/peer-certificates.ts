/** Three local members with TLS, whose peer certificates a trial chooses. */
import { execFileSync } from "node:child_process";
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { commandsIn } from "../../../harness/advice/commands.ts";
import type { RealEtcd } from "../../../support/real-etcd.ts";
import type { PemPair, TestAuthority } from "../../../support/test-certificates.ts";
import { localShell } from "../shell.ts";
import type { Scene, Setting } from "../trial.ts";
import { acceptWrites, logsOf, memberOf, namesFor, plainEtcd, untilLogged } from "./plain-etcd.ts";

/** The members dial it from 127.0.0.1. */
export const address = "127.0.0.2";
export const bothAddresses: readonly string[] = ["IP:127.0.0.1", `IP:${address}`];

export const failedProbe: RegExp = /prober detected unhealthy status|health check for peer/;

export interface TlsCluster {
  readonly etcd: RealEtcd;
  readonly authority: TestAuthority;
  /** What each member has for clients, and for peers unless it gets another. */
  readonly sound: PemPair;
}

export async function tlsCluster(setting: Setting): Promise<TlsCluster> {
  const etcd = await plainEtcd(setting, { size: 3, tls: true, host: address, start: false });
  const { authority } = etcd;
  if (authority === undefined) throw new Error("the cluster has no TLS");
  return { etcd, authority, sound: authority.issue("member", bothAddresses) };
}

/**
 * Starts m3 with this peer certificate. The repair follows the advice, or else puts a sound one in its place.
 * @param failing the members whose dials fail
 * @param ofOthers further flags of m1 and m2
 */
export async function withPeerCertificate(
  cluster: TlsCluster,
  faulty: PemPair,
  failing: readonly string[] = ["m3"],
  ofOthers: readonly string[] = [],
): Promise<Scene> {
  const { etcd, sound } = cluster;
  const m1 = memberOf(etcd, "m1");
  const m3 = memberOf(etcd, "m3");
  m1.start(ofOthers);
  await sleep(250);
  memberOf(etcd, "m2").start(ofOthers);
  m3.start([`--peer-cert-file=${faulty.certFile}`, `--peer-key-file=${faulty.keyFile}`]);
  for (const name of failing) await untilLogged(memberOf(etcd, name), failedProbe, 2);
  await untilLogged(m1, /ready to serve client requests/);
  return {
    looks: { logs: logsOf(...etcd.members) },
    shell: localShell(etcd.folder, etcd.version),
    atFault: namesFor(m3),
    async follow({ next }) {
      if (next.includes("new.crt")) {
        await runOpenssl(cluster, next, faulty);
        return copyFileSync(join(etcd.folder, "new.crt"), faulty.certFile);
      }
      copyFileSync(sound.certFile, faulty.certFile);
      copyFileSync(sound.keyFile, faulty.keyFile);
    },
    isRepaired: () => acceptWrites(etcd, [m3]),
  };
}

/** Runs the advised commands of OpenSSL as they are printed, with their blanks filled in. */
export async function runOpenssl({ etcd, authority, sound }: TlsCluster, advice: string, pair = sound): Promise<void> {
  const blanks = `CERT_FILE=${pair.certFile} KEY_FILE=${pair.keyFile} CA_FILE=${authority.caFile} CA_KEY=test-ca.key`;
  const shell = localShell(etcd.folder, etcd.version);
  for (const command of commandsIn(advice, ["openssl"])) {
    const { code, stdout, stderr } = await shell(`${blanks}; ${command.replaceAll(/ ([A-Z]+_[A-Z]+)/g, " $$$1")}`);
    if (code !== 0) throw new Error(`${command}: ${stderr}`);
    if (!command.endsWith("subjectAltName")) continue;
    const old = stdout.match(/(?<=IP Address:)[\d.]+/g) ?? [];
    writeFileSync(join(etcd.folder, "names.ext"), [/subjectAltName=\S+/.exec(advice)?.[0], ...old].join(",IP:"));
  }
}

/** `openssl x509` cannot set the beginning of a certificate. */
export function validFromTomorrow({ etcd: { folder }, authority }: TlsCluster): PemPair {
  const pair = authority.issue("early", bothAddresses);
  const settings = ["database = index", "serial = serial", "new_certs_dir = .", "default_md = sha256", "policy = any"];
  writeFileSync(
    join(folder, "ca.cnf"),
    ["[ca]", "default_ca = own", "[own]", ...settings, "[any]", "CN = supplied", ""].join("\n"),
  );
  writeFileSync(join(folder, "index"), "");
  writeFileSync(join(folder, "serial"), "01\n");
  const tomorrow = new Date(Date.now() + 86_400_000).toISOString().replaceAll(/[-:T]|\.\d+/g, "");
  const signer = "-batch -notext -config ca.cnf -cert test-ca.crt -keyfile test-ca.key -days 2";
  openssl(folder, `ca ${signer} -startdate ${tomorrow} -extfile early.ext -in early.csr -out early.crt`);
  return pair;
}

/** Signs the CA's certificate again with its key. */
export function renewAuthority({ etcd: { folder }, authority }: TlsCluster, days: number): void {
  openssl(folder, `x509 -in test-ca.crt -signkey test-ca.key -days ${days} -out renewed.crt`);
  copyFileSync(join(folder, "renewed.crt"), authority.caFile);
}

function openssl(folder: string, words: string): void {
  execFileSync("openssl", words.split(" "), { cwd: folder, stdio: "pipe" });
}
