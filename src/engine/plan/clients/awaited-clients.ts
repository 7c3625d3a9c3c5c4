/** The clients that a change of the CA waits for, before the members get certificates of the new one. */
import { certificateNameOf } from "../../../cluster-file/clients/every-kind.ts";
import type { ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import type { Facts } from "../../observe/facts.ts";
import { casIn, includesAll } from "../../observe/trusted-cas.ts";
import type { PlanRequest } from "../request.ts";

/** Those that have only a certificate from `certs issue` or from an export, by its name. */
export function awaitedCertificates({ spec, trustAnchors }: PlanRequest): string[] {
  const delivered = spec.clients?.map(({ kind }) => certificateNameOf(kind)) ?? [];
  return trustAnchors?.waiting.filter((name) => !delivered.includes(name)) ?? [];
}

/** The listed clients that are not known to trust the new CA, and to have a certificate of it. */
export function awaitedClients({ spec, trustAnchors }: PlanRequest, now: Facts): ListedClient[] {
  const { desired = [], expired = {} } = trustAnchors ?? {};
  if (casIn(now.trusted).every((ca) => desired.includes(ca) || ca in expired)) return [];
  return (spec.clients ?? []).filter(({ name }) => {
    const own = now.clients?.[name];
    if (own === undefined) return true;
    if (own.state === "absent") return false;
    const { cas, certificate } = own.uses;
    const isIssued = spec.tls?.anyClient === true || casIn(certificate?.issuer).some((ca) => desired.includes(ca));
    return own.isStale || !isIssued || !includesAll(casIn(cas), desired);
  });
}
