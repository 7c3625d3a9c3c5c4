/** Reads kubeadm's client certificate from the nodes. */
import type { Host } from "../adapters/host/host.ts";
import type { NodeLogin } from "../adapters/pki/node-login.ts";
import { QuorateError } from "../base/errors/errors.ts";
import { nodeCertificates } from "../platforms/kubeadm/certificate-files.ts";
import type { MemberSpec, Spec } from "../cluster-file/spec.ts";

/** See `ReadNodeLogins`. @param open its hosts are closed again */
export async function readNodeLogins(spec: Spec, open: (member: MemberSpec) => Promise<Host>): Promise<NodeLogin[]> {
  const outcomes = await Promise.allSettled(
    spec.members.map(async (member) => {
      const host = await open(member);
      return loginOn(host, member).finally(() => host.close());
    }),
  );
  const logins = outcomes.flatMap((outcome) => (outcome.status === "fulfilled" ? (outcome.value ?? []) : []));
  const errors = outcomes.flatMap((outcome): unknown[] => (outcome.status === "rejected" ? [outcome.reason] : []));
  const fatal = errors.find((error) => !(error instanceof QuorateError) || logins.length === 0);
  if (fatal !== undefined) throw fatal;
  return logins;
}

async function loginOn(host: Host, member: MemberSpec): Promise<NodeLogin | undefined> {
  const { ca, healthcheck } = nodeCertificates(member);
  const login = { ca: "", cert: "", key: "" };
  await host.act([
    { do: "read-file", path: ca, answer: (text) => (login.ca = text) },
    { do: "read-file", path: healthcheck.cert, answer: (text) => (login.cert = text) },
    { do: "read-file", path: healthcheck.key, answer: (text) => (login.key = text) },
  ]);
  return Object.values(login).includes("") ? undefined : login;
}
