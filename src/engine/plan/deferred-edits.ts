/** Edits of the cluster file for which a plan has no step. Each gets a notice that says when it takes effect. */
import { byHand, quorate, withBlank } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import type { Spec, TlsSpec } from "../../cluster-file/spec.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import type { Step } from "../steps/kinds.ts";
import type { Problem } from "./plan.ts";

interface DeferredEdit {
  readonly field: string;
  /** The end of a sentence that begins with "FIELD has changed, but". */
  readonly but: string;
  readonly remedy: Remedy;
}

/** A field applies when these are made anew. */
type Renewable = "certificates" | "names" | "keys" | "ca";

interface TlsEdit extends DeferredEdit {
  readonly awaits: Renewable;
}

/** A run that has changed the cluster. */
export interface AppliedFile {
  /** Reads its cluster file. @returns undefined when that is unknown */
  readonly spec: () => Spec | undefined;
  /** The steps that it has done; unknown for a run of another operator. */
  readonly steps: readonly Pick<Step, "kind" | "member">[] | "unknown";
}

const madeBy: Readonly<Record<Renewable, readonly Step["kind"][]>> = {
  certificates: ["install-trust", "renew-trust"],
  names: ["install-trust", "renew-trust"],
  keys: ["install-trust"],
  ca: ["adopt-ca"],
};

const token: DeferredEdit = {
  field: "etcd.token",
  but: "etcd uses it only when a cluster is created",
  remedy: byHand`set \`etcd.token\` back to its previous value; keep the new value only if you plan to create the cluster again`,
};

const auth: DeferredEdit = {
  field: "auth",
  but: "without it, authentication, users and roles stay as they are",
  remedy: byHand`to turn authentication off, write \`enabled: false\` under \`auth\`; to remove the users and roles that the file does not name, write \`exclusive: true\` there`,
};

const ofIssued = (field: string): TlsEdit => ({
  field,
  awaits: "certificates",
  but: "certificates follow it only from their next renewal",
  remedy: byHand`to renew those of the members now, run ${quorate("certs", "renew", "--force")} after this plan`,
});

const ofSupplied = (field: string): TlsEdit => ({
  field,
  awaits: "certificates",
  but: "quorate does not change supplied certificates",
  remedy: byHand`ask their issuer for new ones, and replace the files`,
});

const ownCa: TlsEdit = {
  awaits: "ca",
  field: "tls.validity.ca",
  but: "it applies only to a new CA",
  remedy: byHand`to replace the CA, run ${quorate("certs", "rotate-ca")}`,
};

const keys: TlsEdit = {
  awaits: "keys",
  field: "tls.keys",
  but: "it applies only to new keys, and a renewal keeps the present ones",
  remedy: byHand`to give a member new keys, run ${withBlank(quorate("certs", "revoke", "MEMBER"))}`,
};

function tlsEdits(before: TlsSpec, now: TlsSpec, { members }: Spec): TlsEdit[] {
  const issues = members.some(({ name }) => now.supplied?.[name] === undefined);
  const ofLeaves = issues ? ofIssued : ofSupplied;
  const losesNames = before.sans.some((name) => !now.sans.includes(name));
  const gainsNames = now.sans.some((name) => !before.sans.includes(name));
  const parts = (["C", "ST", "L", "O", "OU"] as const).filter((part) => before.subject[part] !== now.subject[part]);
  const edits = parts.map((part) => ofLeaves(`tls.subject.${part}`));
  if (before.leafDays !== now.leafDays) edits.push(ofLeaves("tls.validity.leaf"));
  if (issues && losesNames)
    edits.push({
      ...ofIssued("tls.sans"),
      awaits: "names",
      but: "certificates keep a removed name until a later renewal",
    });
  if (!issues && (losesNames || gainsNames)) edits.push(ofSupplied("tls.sans"));
  if (before.caDays !== now.caDays)
    edits.push(now.ca.kind === "own" ? ownCa : { ...ofSupplied(ownCa.field), awaits: "ca" });
  if (issues && before.keysOn !== now.keysOn) edits.push(keys);
  return edits;
}

/** The files by which the present ones were made. Another operator's run may have made them, so none before it counts. */
function originsOf(what: Renewable, history: readonly AppliedFile[], last: Spec, { members }: Spec): Spec[] {
  const end = history.findIndex(({ steps }) => steps === "unknown");
  const known = end === -1 ? history : history.slice(0, end);
  if (known.length === 0) return [last];
  // A renewal that adds a name keeps the earlier ones.
  const makers = what === "names" ? known.filter((run, index) => !addsName(run, known[index + 1])) : known;
  const staying = members.filter(({ name }) => last.members.some((member) => member.name === name));
  return staying.flatMap(({ name }) => {
    const makes = ({ kind, member }: Pick<Step, "kind" | "member">): boolean =>
      madeBy[what].includes(kind) && (what === "ca" || member === name);
    const origin = makers.find(({ steps }) => steps !== "unknown" && steps.some(makes)) ?? known.at(-1);
    return origin?.spec() ?? [];
  });
}

function addsName(run: AppliedFile, before: AppliedFile | undefined): boolean {
  if (run.steps === "unknown" || !run.steps.some(({ kind }) => kind === "renew-trust")) return false;
  const earlier = before?.spec()?.tls?.sans;
  return earlier !== undefined && run.spec()?.tls?.sans.some((name) => !earlier.includes(name)) === true;
}

function pendingTlsEdits(history: readonly AppliedFile[], last: Spec, spec: Spec): TlsEdit[] {
  const { tls } = spec;
  if (tls === undefined) return [];
  const edits = (["certificates", "names", "ca", "keys"] as const).flatMap((what) =>
    originsOf(what, history, last, spec)
      .flatMap((origin) => (origin.tls === undefined ? [] : tlsEdits(origin.tls, tls, spec)))
      .filter(({ awaits }) => awaits === what),
  );
  return [...new Map(edits.map((edit) => [edit.field, edit])).values()];
}

/** Once authentication is off, what stays has no effect, so that is said only until the next run. */
function leavesAuth(history: readonly AppliedFile[], last: Spec): boolean {
  if (last.auth !== undefined) return true;
  const newest = history.find((run) => run.steps === "unknown" || run.spec()?.auth !== undefined);
  return newest?.spec()?.auth?.enabled === true;
}

/** @param history the runs since the cluster was created, the newest first */
export function deferredEdits(history: readonly AppliedFile[], spec: Spec): Problem[] {
  const last = history.find((run) => run.spec() !== undefined)?.spec();
  if (last === undefined) return [];
  const first = history.findLast((run) => run.spec() !== undefined)?.spec() ?? last;
  const edits: DeferredEdit[] = pendingTlsEdits(history, last, spec);
  // The default token is the cluster's name.
  if (first.token !== spec.token && [first, spec].some((one) => one.token !== one.name)) edits.push(token);
  if (spec.auth === undefined && leavesAuth(history, last)) edits.push(auth);
  return edits.map(({ field, but, remedy }) => ({
    code: "E_EDIT_DEFERRED",
    member: undefined,
    message: `\`${field}\` has changed, but ${but}`,
    severity: "warn",
    limits: true,
    ...adviceFor(spec, remedy),
  }));
}
