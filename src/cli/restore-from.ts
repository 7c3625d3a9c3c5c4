/** `quorate restore --from VAULT` on a machine without records: the cluster file, the CA and the signing key. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { readCatalogue } from "../data/backup/catalogue.js";
import { chooseBackup } from "../data/backup/choose.js";
import { readContext } from "../data/backup/fetch.js";
import { adoptSigningKey } from "../data/backup/signing-key.js";
import { inspectFile, type FileState } from "../cluster-file/file-context.js";
import { loadSpec } from "../cluster-file/load.js";
import type { Spec } from "../cluster-file/spec.js";
import { pkiFolder } from "../adapters/pki/files.js";
import { inheritCa } from "../use-cases/certificates/inherit-ca.js";
import { openBackups } from "../world/open.js";
import type { Session } from "./session.js";
import { storeOptionsOf, type VaultOptions } from "./vault-options.js";
import { createClusterFile } from "./write-cluster-file.js";

/** A cluster file that exists is kept, so the operator can name new hosts in it. */
export async function inheritRecords(session: Session, name: string | undefined, options: VaultOptions): Promise<void> {
  const own = existsSync(resolve(session.terminal.cwd, session.file)) ? await specWithoutFiles(session) : undefined;
  if (own !== undefined && existsSync(pkiFolder(own))) return;
  const keys = storeOptionsOf(session, options);
  const vaults = openBackups(keys, own);
  try {
    const store = await vaults.backups();
    const backup = chooseBackup(await readCatalogue(store), name);
    if (own === undefined) {
      createClusterFile(session, (await readContext(store, backup)).clusterFile);
      session.note(
        `Wrote ${session.file} from backup ${backup.name}.`,
        "To restore onto other hosts, name them there and run the same command again.",
      );
    }
    const spec = own ?? (await specWithoutFiles(session));
    // A copy under another name is another cluster, with keys of its own.
    if (spec.name !== backup.manifest.cluster) return;
    if (keys.signingKey !== undefined) await adoptSigningKey(spec.stateDir, keys.signingKey);
    const ca = await inheritCa(spec, store, backup);
    if (ca === "written") session.note(`Wrote the CA of the backup to ${pkiFolder(spec)}.`);
    if (ca === "written" && spec.tls?.ca.kind === "given")
      session.note("`tls.ca` can name supplied-ca.pem and supplied-ca-key.pem in that folder.");
    if (ca === "absent" && spec.tls?.ca.kind === "own")
      session.warn("! the backup has no key of the CA: clients will need certificates of a new one");
  } finally {
    await vaults.close();
  }
}

/** Files that the cluster file names may be in the backup, so they are reported as missing only afterwards. */
function specWithoutFiles({ file, terminal: { cwd, env } }: Session): Promise<Spec> {
  const inspect = (path: string): FileState =>
    existsSync(path) ? inspectFile(path) : { kind: "file", worldWritable: false };
  return loadSpec(file, { cwd, env, inspect });
}
