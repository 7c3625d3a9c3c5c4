/** How the judge and the clients get into a cluster with TLS and a login. openssl makes their certificates. */
import { writeFileSync } from "node:fs";
import type { Subject } from "./subject.ts";

export const user = { name: "app", password: "correct-horse-7" } as const;

const ca = ".quorate/trial/pki/ca";

/** The fields of the cluster file. */
export function securityOf(site: Subject): object {
  if (site.layout.isSecured !== true) return { tls: "off" };
  writeFileSync(site.at("password"), user.password, { mode: 0o600 });
  const users = { [user.name]: { roles: ["all"], password: { file: "password" } } };
  return { auth: { "accept-weak-roles": true, roles: { all: ["readwrite *"] }, users } };
}

/** The judge is root by its common name, which needs no quorum. etcd's gateway refuses a certificate that has one. */
export async function issueCertificates(site: Subject): Promise<void> {
  if (site.layout.isSecured !== true) return;
  const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"];
  const signed = ["-CA", `${ca}.pem`, "-CAkey", `${ca}-key.pem`, "-addext", "extendedKeyUsage=clientAuth"];
  for (const [name, subject] of Object.entries({ judge: "/CN=root", client: "/O=clients" })) {
    const files = ["-keyout", `${name}-key.pem`, "-out", `${name}.pem`];
    await site.must("openssl", ["req", "-x509", "-subj", subject, ...key, ...signed, ...files]);
  }
}

/** etcdctl and curl have the same flags. */
export function certificateFlags(site: Subject, name: "judge" | "client" = "judge"): string[] {
  if (site.layout.isSecured !== true) return [];
  return ["--cacert", `${ca}.pem`, "--cert", `${name}.pem`, "--key", `${name}-key.pem`];
}
