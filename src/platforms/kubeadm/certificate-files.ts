import { join } from "node:path";
import type { MemberSpec, SuppliedPair } from "../../cluster-file/spec.ts";
import type { NodeCertificates } from "../platform.ts";

/** Where kubeadm keeps the certificates of etcd and its clients on a node. */
export function nodeCertificates({ paths: { certificates } }: Pick<MemberSpec, "paths">): NodeCertificates {
  const pair = (name: string): SuppliedPair => ({
    cert: join(certificates, `${name}.crt`),
    key: join(certificates, `${name}.key`),
  });
  return {
    ca: join(certificates, "ca.crt"),
    server: pair("server"),
    peer: pair("peer"),
    healthcheck: pair("healthcheck-client"),
    apiServer: pair("../apiserver-etcd-client"),
  };
}
