/** A login to kubeadm's etcd for the time in which no node has one: a control plane that is lost whole. */
import { makeRecordsFolder } from "../../base/files/durable-file.ts";
import { nodeLoginFiles, nodeLoginFolder } from "../../cluster-file/kubeadm.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { makeLeaf } from "./certificate.ts";
import { plainKey } from "./key-file.ts";
import { keyPem, makeKey, signingKey } from "./keys.ts";
import type { Profile } from "./profile.ts";
import { publishSet } from "./sets.ts";
import { validityFor } from "./validity.ts";

/** The name in kubeadm's own certificate, which replaces this one. */
const profile: Profile = { commonName: "kube-etcd-healthcheck-client", usages: ["clientAuth"], names: [] };

/**
 * Issue a client certificate for one day, and keep it where the copy of a node's belongs. The CA's key is not written.
 * @param ca PEM texts of etcd's CA @throws QuorateError E_PEM, E_KEY_KIND
 */
export async function storeInterimLogin(spec: Spec, ca: Record<"cert" | "key", string>, now: number): Promise<void> {
  const where = "etcd/ca.key of the backup";
  const issuer = { certificate: ca.cert, key: await signingKey(plainKey(ca.key, where), where) };
  const { publicKey, privateKey } = await makeKey("ecdsa-p256");
  const cert = await makeLeaf({ profile, subject: {}, publicKey, issuer, validity: validityFor(1, now) });
  await makeRecordsFolder(spec.stateDir);
  await publishSet(nodeLoginFolder(spec.stateDir), {
    [nodeLoginFiles.ca]: ca.cert,
    [nodeLoginFiles.cert]: cert,
    [nodeLoginFiles.key]: keyPem(privateKey),
  });
}
