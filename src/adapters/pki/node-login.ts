/**
 * quorate logs in to kubeadm's etcd as kubeadm does, with the client certificate `healthcheck-client`. It keeps a copy
 * in the operator's records, and reads it again from a node when it nears its end. That needs no key of a CA.
 */
import { stat, utimes } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand } from "../../base/errors/advice.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { makeRecordsFolder } from "../../base/files/durable-file.ts";
import { nodeLoginFiles, nodeLoginFolder } from "../../cluster-file/kubeadm.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { ways } from "../../platforms/kubeadm/ways.ts";
import type { ClientIdentity } from "./authority.ts";
import { sealed } from "./client-identity.ts";
import { certificatesIn, validityOf } from "./pem.ts";
import { publishSet, readLive } from "./sets.ts";
import { shareLeft, type Validity } from "./validity.ts";

/** PEM texts. */
export type NodeLogin = Readonly<Record<"ca" | "cert" | "key", string>>;

/** The logins of the nodes that have one. @throws QuorateError when no node can be read */
export type ReadNodeLogins = () => Promise<readonly NodeLogin[]>;

/** Below this share of its lifetime, the copy is read again. */
const dueBelow = 1 / 3;
/** Milliseconds between two attempts for a copy that is still valid. */
const attemptPauseMs = 86_400_000;

function validityIn(cert: string): Validity {
  const [leaf] = certificatesIn(cert, "healthcheck-client.crt");
  return leaf === undefined ? { notBefore: new Date(0), notAfter: new Date(0) } : validityOf(leaf);
}

const endOf = (cert: string): number => validityIn(cert).notAfter.getTime();

/**
 * @param isForced read the nodes whatever the copy is like
 * @throws QuorateError E_CERT_EXPIRED, E_TLS_FILE, or the error of a host, when there is no valid copy afterwards
 */
export async function refreshNodeLogin(spec: Spec, read: ReadNodeLogins, now: number, isForced = false): Promise<void> {
  const folder = nodeLoginFolder(spec.stateDir);
  const kept = (await readLive(folder, Object.values(nodeLoginFiles)))?.[nodeLoginFiles.cert];
  const isValid = kept !== undefined && endOf(kept) > now;
  if (isValid && !isForced) {
    if (shareLeft(validityIn(kept), now) >= dueBelow || !(await beginAttempt(folder, now))) return;
    // The copy still works, so nodes that cannot be read must not fail the command.
    return store(spec, read, now).catch((error: unknown) => {
      if (!(error instanceof QuorateError)) throw error;
    });
  }
  return store(spec, read, now);
}

/**
 * The copy as it is. The members judge it, so that their refusal can be shown beside everything else.
 * @throws QuorateError E_TLS_FILE when there is none
 */
export async function copiedLogin({ stateDir }: Spec): Promise<ClientIdentity> {
  const folder = nodeLoginFolder(stateDir);
  const { ca, cert, key } = nodeLoginFiles;
  const texts = await readLive(folder, [ca, cert, key]);
  if (texts === undefined)
    throw new QuorateError("E_TLS_FILE", "the copy of healthcheck-client is missing or damaged", {
      where: folder,
      remedies: [byHand`remove that directory`, again],
    });
  const pair = { cert: texts[cert] ?? "", key: texts[key] ?? "" };
  const files = { ca: join(folder, "live", ca), cert: join(folder, "live", cert), key: join(folder, "live", key) };
  // It has no names, so the peer ports accept it from any address.
  return sealed({ ca: texts[ca] ?? "", ...pair, probe: { ...pair }, files });
}

/** The time of the folder is that of the last attempt. */
async function beginAttempt(folder: string, now: number): Promise<boolean> {
  const last = (await ifThere(stat(folder)))?.mtimeMs ?? 0;
  if (now - last < attemptPauseMs) return false;
  return utimes(folder, new Date(now), new Date(now)).then(
    () => true,
    () => false,
  );
}

async function store(spec: Spec, read: ReadNodeLogins, now: number): Promise<void> {
  const [newest] = (await read()).toSorted((a, b) => endOf(b.cert) - endOf(a.cert));
  if (newest === undefined) {
    const folder = spec.members[0]?.paths.certificates ?? "";
    throw new QuorateError("E_TLS_FILE", `no node has ${join(folder, "healthcheck-client.crt")} with its key and CA`, {
      next: "check `paths.certificates` in the cluster file; `kubeadm init phase certs etcd-healthcheck-client` makes that certificate",
    });
  }
  // An expired one is kept too, so that `status` and `certs` can still dial the members, and show what has expired.
  const { ca, cert, key } = nodeLoginFiles;
  const files = { [ca]: newest.ca, [cert]: newest.cert, [key]: newest.key };
  await makeRecordsFolder(spec.stateDir);
  await publishSet(nodeLoginFolder(spec.stateDir), files);
  if (endOf(newest.cert) <= now) {
    const end = new Date(endOf(newest.cert)).toISOString();
    throw new QuorateError("E_CERT_EXPIRED", `kubeadm's certificate healthcheck-client expired on ${end}`, {
      remedies: [ways.certificates],
    });
  }
}
