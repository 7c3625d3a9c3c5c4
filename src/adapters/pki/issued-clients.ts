import { readdir, readlink } from "node:fs/promises";
import { join } from "node:path";
import type { Spec } from "../../cluster-file/spec.js";
import { ifThere } from "../../base/files/if-there.js";
import { pkiFolder, readIfThere } from "./files.js";

/** The folder with one folder per client name, each of which has one folder per certificate issued under that name. */
export const clientsFolder = (spec: Pick<Spec, "stateDir">): string => join(pkiFolder(spec), "clients");

export interface IssuedCertificate {
  readonly name: string;
  readonly cert: string;
  /** Whether this is the newest certificate of this name. Older ones may still be valid. */
  readonly isCurrent: boolean;
}

/** All issued client certificates, sorted by name. */
export async function issuedClients(spec: Pick<Spec, "stateDir">): Promise<IssuedCertificate[]> {
  const found: IssuedCertificate[] = [];
  for (const name of await namesIn(clientsFolder(spec))) {
    const folder = join(clientsFolder(spec), name);
    const current = await ifThere(readlink(join(folder, "live")));
    for (const generation of await namesIn(folder)) {
      const cert = generation === "live" ? undefined : await readIfThere(join(folder, generation, "client.pem"));
      if (cert !== undefined) found.push({ name, cert, isCurrent: generation === current });
    }
  }
  return found;
}

/** Sorted names, without the incomplete files of killed processes. */
const namesIn = async (folder: string): Promise<string[]> =>
  ((await ifThere(readdir(folder))) ?? []).filter((name) => !name.startsWith(".")).sort();
