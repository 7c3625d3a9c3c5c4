import { createHash } from "node:crypto";
import { LRUCache } from "lru-cache";
import { sha256Of } from "../../base/files/digest.ts";
import type { TlsSpec } from "../../cluster-file/spec.ts";
import type { MemberTrust, TrustFile } from "./authority.ts";
import { plainKey } from "./key-file.ts";
import type { SetFiles } from "./sets.ts";
import { parseCertificate } from "../../base/tls/parse.ts";

/** The files of a member's set. */
export const memberFiles = ["ca.pem", "server.pem", "server-key.pem", "peer.pem", "peer-key.pem"] as const;

/** The same with the file of the peers' own CA, where they have one. */
export const memberFilesOf = (tls: TlsSpec | undefined): readonly TrustFile["name"][] =>
  tls?.peerCa === undefined ? memberFiles : [...memberFiles, "peer-ca.pem"];

/** A set in the form that hosts receive. The content is behind a function, so that printing the value shows no key. */
export function memberTrust(files: SetFiles): MemberTrust {
  const names: readonly TrustFile["name"][] = "peer-ca.pem" in files ? [...memberFiles, "peer-ca.pem"] : memberFiles;
  return {
    generation: keysDigest(files),
    files: names.map((name): TrustFile => {
      const bytes = Buffer.from(files[name] ?? "", "utf8");
      return {
        name,
        mode: name.endsWith("-key.pem") ? "0600" : "0644",
        sha256: sha256Of(bytes),
        bytes: () => Promise.resolve(new Uint8Array(bytes)),
      };
    }),
  };
}

/** The first 16 hex digits of a SHA-256 over the public keys in a member's certificates. */
export function keysDigest(files: SetFiles): string {
  const digest = createHash("sha256");
  for (const name of ["server.pem", "peer.pem"]) {
    digest.update(parseCertificate(files[name] ?? "").publicKey.export({ type: "spki", format: "der" }));
  }
  return digest.digest("hex").slice(0, 16);
}

/** Whether each certificate of a set matches the key stored with it. */
export function keysFit(files: SetFiles, names: readonly string[]): boolean {
  return names.every((name) => {
    const certificate = files[`${name}.pem`];
    const key = files[`${name}-key.pem`];
    if (certificate === undefined || key === undefined) return false;
    return fitting.memo(sha256Of(JSON.stringify([certificate, key])), { context: { certificate, key, name } });
  });
}

/** By a digest of both texts, so that no key is kept. */
const fitting = new LRUCache<string, boolean, { certificate: string; key: string; name: string }>({
  max: 256,
  memoMethod: (_digest, _stale, { context }) => keyFits(context.certificate, context.key, context.name),
});

function keyFits(certificate: string, key: string, name: string): boolean {
  try {
    return parseCertificate(certificate).checkPrivateKey(plainKey(key, name));
  } catch {
    return false; // a damaged set counts as absent and is created again
  }
}
