/** Whether a certificate that quorate hands out opens all keys, which its holder does not need. */
import { byHand, joined, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { ByHand } from "../../base/errors/remedy.ts";
import type { LiveUsers } from "../../cluster-file/auth-spec.ts";
import type { Spec } from "../../cluster-file/spec.ts";

/** With `tls: off` or `tls.clients: any`, everybody has access anyway, so a key gives nothing away. */
export const keysGiveAccess = ({ tls }: Spec): boolean => tls !== undefined && tls.anyClient !== true;

/** @param live undefined when etcd could not be asked; the cluster file counts then */
export const isAuthOn = ({ auth }: Spec, live: LiveUsers | undefined): boolean =>
  live?.enabled ?? auth?.enabled === true;

/** The better way than a key with full access. */
export const enableAuth = ({ auth }: Spec): ByHand =>
  auth?.enabled === true
    ? byHand`run ${quorate("up")}, which enables authentication as the cluster file says`
    : byHand`give each present client a user under \`auth\` in the cluster file, write \`enabled: true\` there, and run ${quorate("up")} (docs/clients.md)`;

/** @param key such as "Prometheus' key" */
export const fullAccessRefused = (spec: Spec, key: string): QuorateError =>
  new QuorateError(
    "E_FULL_ACCESS",
    `authentication is off, so ${key} could read and write all keys, also Kubernetes' Secrets; nothing was written`,
    { remedies: [enableAuth(spec), joined("; ", byHand`or add --accept-full-access`)] },
  );
