/** Edits of the cluster file for which a plan has no step. Each gets a notice that says when it takes effect. */
import { byHand, quorate, withBlank } from "../../base/errors/advice.js";
import type { Remedy } from "../../base/errors/remedy.js";
import type { Spec, TlsSpec } from "../../cluster-file/spec.js";
import { adviceFor } from "../../platforms/of-cluster.js";
import type { Problem } from "./plan.js";

interface DeferredEdit {
  readonly field: string;
  /** The end of a sentence that begins with "FIELD has changed, but". */
  readonly but: string;
  readonly remedy: Remedy;
}

const token: DeferredEdit = {
  field: "etcd.token",
  but: "etcd uses it only when a cluster is created",
  remedy: byHand`write the earlier token again, or keep this one for a new cluster`,
};

const auth: DeferredEdit = {
  field: "auth",
  but: "without it, authentication, users and roles stay as they are",
  remedy: byHand`to change them, write \`auth\` with \`enabled: false\` or \`exclusive: true\``,
};

const ofIssued = (field: string): DeferredEdit => ({
  field,
  but: "certificates follow it only from their next renewal",
  remedy: byHand`to renew those of the members now, run ${quorate("certs", "renew", "--force")} after this plan`,
});

const ofSupplied = (field: string): DeferredEdit => ({
  field,
  but: "quorate does not change supplied certificates",
  remedy: byHand`ask their issuer for new ones, and replace the files`,
});

const ownCa: DeferredEdit = {
  field: "tls.validity.ca",
  but: "it applies only to a new CA",
  remedy: byHand`to replace the CA, run ${quorate("certs", "rotate-ca")}`,
};

const keys: DeferredEdit = {
  field: "tls.keys",
  but: "it applies only to new keys, and a renewal keeps the present ones",
  remedy: byHand`to give a member new keys, run ${withBlank(quorate("certs", "revoke", "MEMBER"))}`,
};

function tlsEdits(before: TlsSpec, now: TlsSpec, { members }: Spec): DeferredEdit[] {
  const issues = members.some(({ name }) => now.supplied?.[name] === undefined);
  const ofLeaves = issues ? ofIssued : ofSupplied;
  const losesNames = before.sans.some((name) => !now.sans.includes(name));
  const gainsNames = now.sans.some((name) => !before.sans.includes(name));
  const parts = (["C", "ST", "L", "O", "OU"] as const).filter((part) => before.subject[part] !== now.subject[part]);
  const edits = parts.map((part) => ofLeaves(`tls.subject.${part}`));
  if (before.leafDays !== now.leafDays) edits.push(ofLeaves("tls.validity.leaf"));
  if (issues && losesNames)
    edits.push({ ...ofIssued("tls.sans"), but: "certificates keep a removed name until a later renewal" });
  if (!issues && (losesNames || gainsNames)) edits.push(ofSupplied("tls.sans"));
  if (before.caDays !== now.caDays) edits.push(now.ca.kind === "own" ? ownCa : ofSupplied(ownCa.field));
  if (issues && before.keysOn !== now.keysOn) edits.push(keys);
  return edits;
}

/** @param before the cluster file that was applied last */
export function deferredEdits(before: Spec, spec: Spec): Problem[] {
  const edits = before.tls === undefined || spec.tls === undefined ? [] : tlsEdits(before.tls, spec.tls, spec);
  // The default token is the cluster's name.
  if (before.token !== spec.token && [before, spec].some((one) => one.token !== one.name)) edits.push(token);
  if (before.auth !== undefined && spec.auth === undefined) edits.push(auth);
  return edits.map(({ field, but, remedy }) => ({
    code: "E_EDIT_DEFERRED",
    member: undefined,
    message: `\`${field}\` has changed, but ${but}`,
    severity: "warn",
    limits: true,
    ...adviceFor(spec, remedy),
  }));
}
