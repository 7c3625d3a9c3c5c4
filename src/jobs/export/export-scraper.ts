/** The client certificate with which Prometheus scrapes the members. */
import { existsSync } from "node:fs";
import { mkdir, readdir, rm, rmdir } from "node:fs/promises";
import { join } from "node:path";
import type { Spec } from "../../cluster-file/spec.ts";
import { metricsUrlOf } from "./formats/prometheus/scrape.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { entryPattern, ignoreInGit } from "../../base/files/git-ignore.ts";
import type { ClientIdentity } from "../../adapters/pki/authority.ts";
import { nowOf, type AuthorityOptions } from "../../adapters/pki/ca.ts";
import { hasKeptClient, isKeptClientValid, keptClient } from "../../adapters/pki/kept-client.ts";
import { byHand, joined, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { LiveUsers } from "../../cluster-file/auth-spec.ts";
import { readLiveUsers } from "../../engine/observe/auth.ts";
import { fullAccessRefused, isAuthOn, keysGiveAccess } from "../../engine/observe/full-access.ts";
import {
  acceptsWeakRoles,
  readWeakRoles,
  weakRolesRefused,
  weakRolesWarning,
} from "../../engine/observe/weak-roles.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import type { World } from "../../world/world.ts";
import { demandClient } from "../connect/ask-health.ts";

export type ScraperWorld = Pick<World, "authority"> & Partial<Pick<World, "cluster" | "ledger">>;

export interface ScraperOptions extends Pick<AuthorityOptions, "passphrase" | "warn"> {
  /** Give Prometheus a key although it would also read and write all keys. */
  readonly acceptFullAccess?: boolean | undefined;
}

/** The name in `quorate certs`, and the common name. etcd serves its metrics without such a user, and no key. */
const scraper = "prometheus-scraper";

const innerOf = ({ name }: Spec): string => `${scraper}-${name}`;

/** @returns the paths for the scrape configuration, which may be relative to the folder, and the written files */
export async function exportScraper(
  spec: Spec,
  world: ScraperWorld,
  folder: string,
  options: ScraperOptions,
): Promise<{ tls: ClientIdentity["files"] | undefined; written: string[] }> {
  if (spec.members.every((member) => metricsUrlOf(member).protocol === "http:")) {
    await retireScraper(spec, folder, options);
    return { tls: undefined, written: [] };
  }
  // Also keeps a machine without the cluster's records from creating a CA of its own.
  const own = await demandClient(spec, world);
  const isAccepted = options.acceptFullAccess === true || !keysGiveAccess(spec);
  if (spec.tls?.ca.kind === "given" && spec.tls.ca.key === undefined) {
    if (!isAccepted && !existsSync(join(folder, "prometheus.yml"))) throw ownKeyRefused(spec);
    options.warn?.(
      "without the CA's key, prometheus.yml names quorate's own client certificate, which has full access",
    );
    return { tls: own?.files, written: [] };
  }
  const isOpen = !isAuthOn(spec, await liveUsers(spec, world));
  // A Prometheus that has had a key is always renewed.
  if (isOpen && !isAccepted && !(await hasKeptClient(spec, scraper))) throw fullAccessRefused(spec, "Prometheus' key");
  if (!isOpen || spec.auth?.enabled === true) await checkRoles(spec, world, options);
  const files = await keptClient(spec, world.authority, scraper, options);
  if (isOpen)
    options.warn?.("unless etcd's authentication is enabled, this certificate can also read and write all keys");
  const inner = innerOf(spec);
  await mkdir(folder, { recursive: true });
  await mkdir(join(folder, inner), { recursive: true, mode: 0o700 });
  await ignoreInGit(join(folder, inner), Object.keys(files).map(entryPattern));
  for (const [name, text] of Object.entries(files)) await replaceFile(join(folder, inner, name), text);
  const tls = { ca: `${inner}/ca.pem`, cert: `${inner}/client.pem`, key: `${inner}/client-key.pem` };
  return { tls, written: Object.values(tls).map((path) => join(folder, path)) };
}

/** The key has no user, which is no limit where etcd's roles do not hold. @throws QuorateError E_WEAK_ROLES */
async function checkRoles(spec: Spec, world: ScraperWorld, options: ScraperOptions): Promise<void> {
  const weak = await readWeakRoles(spec, world);
  if (weak === undefined) return;
  // The file of a cluster that a platform keeps has no `auth`.
  const isAccepted = spec.auth === undefined ? options.acceptFullAccess === true : acceptsWeakRoles(spec);
  if (!isAccepted && !(await hasKeptClient(spec, scraper)))
    throw weakRolesRefused(spec, weak, (await world.ledger?.formed()) !== undefined, "Prometheus' key");
  options.warn?.(weakRolesWarning(weak));
}

async function liveUsers(spec: Spec, { cluster, ledger }: ScraperWorld): Promise<LiveUsers | undefined> {
  if (cluster === undefined || (await ledger?.formed()) === undefined) return undefined;
  return readLiveUsers(spec, { cluster });
}

function ownKeyRefused(spec: Spec): QuorateError {
  const message =
    "without the CA's key, Prometheus would get quorate's own key, which reads and writes all keys; nothing was written";
  const betterWay = platformKeeps(spec, "settings")
    ? byHand`let a Prometheus on each node scrape etcd's listener for metrics, which needs no key`
    : byHand`write a listener without TLS under \`metrics\` in the cluster file, which serves only metrics, and run ${quorate("up")}`;
  return new QuorateError("E_FULL_ACCESS", message, {
    remedies: [betterWay, joined("; ", byHand`or add --accept-full-access`)],
  });
}

const exportedFiles: readonly string[] = ["client-key.pem", "client.pem", "ca.pem", ".gitignore"];

/** Removes what an earlier export wrote. Copies of it elsewhere work until the certificate is revoked. */
async function retireScraper(spec: Spec, folder: string, options: ScraperOptions): Promise<void> {
  const inner = join(folder, innerOf(spec));
  const found = await ifThere(readdir(inner));
  if (found?.includes("client-key.pem") === true) {
    for (const name of exportedFiles) await rm(join(inner, name), { force: true });
    if (found.every((name) => exportedFiles.includes(name))) await rmdir(inner);
    options.warn?.(`Prometheus needs no certificate now, so the one in ${inner} was removed with its key`);
  }
  if (spec.tls === undefined || spec.auth?.enabled === true) return;
  if (!(await isKeptClientValid(spec, scraper, nowOf(options)))) return;
  options.warn?.(
    "the certificate of an earlier export has not been revoked, so any copy of it may still read and write all keys. " +
      `Once Prometheus has the new configuration, run ${quorateText(spec, "certs", "revoke", scraper)}`,
  );
}
