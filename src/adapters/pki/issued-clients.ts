import { readdir, readlink } from "node:fs/promises";
import { join } from "node:path";
import type { Spec } from "../../cluster-file/spec.ts";
import { sha256Of } from "../../base/files/digest.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { makeFolder, pkiFolder, readIfThere } from "./files.ts";
import { readableCertificates } from "./leaf-certificate.ts";

/** The folder with one folder per client name, each of which has one folder per certificate issued under that name. */
export const clientsFolder = (spec: Pick<Spec, "stateDir">): string => join(pkiFolder(spec), "clients");

export interface IssuedCertificate {
  readonly name: string;
  readonly cert: string;
  /** Whether this is the newest certificate of this name. Older ones may still be valid. */
  readonly isCurrent: boolean;
  /** Another machine has issued it. */
  readonly isForeign?: true;
}

/** All issued client certificates, sorted by name. */
export async function issuedClients(spec: Pick<Spec, "stateDir">): Promise<IssuedCertificate[]> {
  const found: IssuedCertificate[] = [];
  for (const name of await namesIn(clientsFolder(spec))) {
    const folder = join(clientsFolder(spec), name);
    const live = await ifThere(readlink(join(folder, "live")));
    const certs = new Map<string, string>();
    for (const generation of await namesIn(folder)) {
      const cert = generation === "live" ? undefined : await readIfThere(join(folder, generation, "client.pem"));
      if (cert !== undefined) certs.set(generation, cert);
    }
    const current = currentAmong(certs, live);
    found.push(
      ...[...certs].map(([generation, cert]) => ({
        name,
        cert,
        isCurrent: generation === current,
        ...(generation.startsWith(fromElsewhere) && { isForeign: true as const }),
      })),
    );
  }
  return found;
}

/** Begins the name of a folder whose certificate another machine has issued. */
const fromElsewhere = "shared-";

/** This machine's last one, unless another machine has issued a later one. */
function currentAmong(certs: ReadonlyMap<string, string>, live: string | undefined): string | undefined {
  const others = [...certs.keys()].filter((generation) => generation.startsWith(fromElsewhere));
  if (others.length === 0) return live;
  const startOf = (generation: string): number =>
    Date.parse(readableCertificates(certs.get(generation))[0]?.validFrom ?? "") || 0;
  return [...(live === undefined ? [] : [live]), ...others].toSorted((a, b) => startOf(b) - startOf(a))[0];
}

/** Keeps a certificate that another machine has issued. `live` stays, since a program may read its key there. */
export async function recordClient(spec: Pick<Spec, "stateDir">, name: string, cert: string): Promise<void> {
  const folder = join(clientsFolder(spec), name, `${fromElsewhere}${sha256Of(cert).slice(0, 16)}`);
  await makeFolder(folder);
  await replaceFile(join(folder, "client.pem"), cert);
}

/** Sorted names, without the incomplete files of killed processes. */
const namesIn = async (folder: string): Promise<string[]> =>
  ((await ifThere(readdir(folder))) ?? []).filter((name) => !name.startsWith(".")).sort();
