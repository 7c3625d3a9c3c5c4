/** The audit trail as people read it: what was done or refused, and how it ended. Reads and previews are left out. */
import type { Site } from "./context.ts";
import type { ActionKind, AuditAction, AuditActions, AuditEntry, RunKind } from "./protocol.ts";

const perPage = 50;

export const runKinds: readonly RunKind[] = ["apply", "backup", "defragment", "drill", "rehearse", "fix"];

/** By the path below `/api/`, or below a cluster. */
const kinds: ReadonlyMap<string, ActionKind> = new Map<string, ActionKind>([
  ...runKinds.map((kind) => [kind, kind] as const),
  ["sign-in", "sign-in"],
  ["sign-out", "sign-out"],
  ["examine", "examine"],
  ["healing/pause", "pause"],
  ["healing/resume", "resume"],
]);

/** @param before only the actions before this line */
export async function auditActions({ audit, monitor }: Site, before: number): Promise<AuditActions> {
  const newest: AuditAction[] = [];
  const { breaks } = await audit.read((entry, line) => {
    const action = actionIn(entry, line);
    if (action === undefined) return;
    // A change has one line before it begins, and one with the answer.
    const request = newest.findIndex((one) => isRequestOf(action, one));
    if (request >= 0) newest.splice(request, 1);
    if (line < before && newest.unshift(action) > 2 * perPage) newest.pop();
  });
  async function withOutcome(action: AuditAction): Promise<AuditAction> {
    const { cluster, run } = action;
    if (cluster === undefined || run === undefined) return action;
    const found = await monitor.run(cluster, run).catch(() => undefined);
    return { ...action, outcome: found?.outcome ?? action.outcome };
  }
  const actions = await Promise.all(newest.slice(0, perPage).map(withOutcome));
  return { actions, hasEarlier: newest.length > perPage, breaks };
}

const isRequestOf = (answer: AuditAction, { outcome, call, user }: AuditAction): boolean =>
  outcome === "requested" && answer.outcome !== "requested" && call === answer.call && user === answer.user;

/** A line may have been altered, so its fields need not be texts. */
function actionIn({ at, user, from, call, result }: AuditEntry, line: number): AuditAction | undefined {
  if (typeof call !== "string" || typeof result !== "string") return undefined;
  const [, cluster, path = "", preview] = /^POST \/api\/(?:clusters\/([^/]+)\/)?(.*?)(\/plan)?$/.exec(call) ?? [];
  const kind = kinds.get(path) ?? (call.startsWith("GET ") ? "read" : "other");
  const action = { line, at, user, from, call, kind, cluster };
  if (result === "ok") return kind === "read" || preview !== undefined ? undefined : { ...action, outcome: "done" };
  if (result === "requested") return { ...action, outcome: "requested" };
  const run = /^started (\S+)$/.exec(result)?.[1];
  return run === undefined
    ? { ...action, outcome: "refused", refusal: result }
    : { ...action, outcome: "started", run };
}
