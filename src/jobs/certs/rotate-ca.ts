import { withHostClocks } from "../../adapters/pki/host-clocks.ts";
import { demandFormerKey, demandOwnCa, isRotating, makeNextCa, makeSuccessor } from "../../adapters/pki/next-ca.ts";
import { recordEndorsements } from "../../adapters/records/shared/cache.ts";
import { parseSpec, readFileText } from "../../cluster-file/load.ts";
import { demandCurrentFile } from "../../cluster-file/replacements.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { demandNotKept } from "../../platforms/of-cluster.ts";
import { withoutSuppliedCa } from "./without-supplied-ca.ts";
import { whileLocked } from "../run/locking.ts";
import { changeTrust, noteAccess } from "../run/share-records.ts";
import { applyQuestion, demandNotAborted, makeChange, type Change } from "../run/change.ts";
import type { Allowances } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import { demandTls } from "../run/check-options.ts";
import { obtainConsent } from "../run/consent.ts";
import type { Context } from "../connect/context.ts";
import { demandRealRun, type TrustOptions } from "./trust-options.ts";
import { withAppliedFile } from "../run/applied/applied-context.ts";

export interface RotateCaOptions extends TrustOptions, Pick<Allowances, "dropOldCa" | "acceptDowntime"> {
  /** Also replace a CA that the cluster file supplies. That file is edited, and the CA's own files stay as they are. */
  readonly replaceSupplied?: boolean | undefined;
}

/** The desired state with the new CA. */
type NextState = Pick<Change, "spec" | "rewrite">;

const command = "quorate certs rotate-ca";

/**
 * Create a new CA, and change the members to it. Each of the two is confirmed.
 * @throws QuorateError E_CA_GIVEN for a supplied CA, without `replaceSupplied`
 */
export async function rotateCa(given: Context, options: RotateCaOptions = {}): Promise<ChangeResult> {
  demandRealRun(options);
  demandNotKept(await given.readSpec(), "CA");
  // To replace a supplied CA, the job edits this machine's file.
  const context = options.replaceSupplied === true ? given : await withAppliedFile(given, options);
  const spec = await context.readSpec({ warn: true });
  demandTls(spec, context.file);
  if (options.replaceSupplied !== true) demandOwnCa(spec);
  const anchors = await context.inApi((_spec, { authority }) => authority.trustAnchors());
  const isSupplied = spec.tls?.ca.kind === "given";
  const replacesSupplied = isSupplied && !isRotating(anchors);
  if (replacesSupplied) {
    demandCurrentFile(spec);
    demandFormerKey(spec, anchors);
  }
  const how =
    anchors.expired === undefined
      ? "change to it in two rolling restarts"
      : "restart all members at once, since the old CA has expired";
  const text =
    isSupplied && !replacesSupplied
      ? `Finish the change of ${spec.name} to the CA of its file? The same command can replace that CA afterwards.`
      : `Create a new CA for ${spec.name}, and ${how}?`;
  await obtainConsent(options, { cluster: spec.name, text, plan: undefined, needsName: false });
  demandNotAborted(options);
  const next = await (replacesSupplied ? afterSuppliedCa : afterPresentCa)(context, spec, options);
  // Only a world that is opened now takes the new CA as the desired one.
  return context.inWorld({ spec: next.spec, check: true }, (desired, world) => {
    const planning = { dropOldCa: options.dropOldCa, downtime: options.acceptDowntime };
    return makeChange(context, { ...next, spec: desired, world, planning, question: applyQuestion(spec) }, options);
  });
}

/** The cluster file stays as it is. If it supplies the CA, it names the new one already. */
async function afterPresentCa(context: Context, spec: Spec, { onEvent }: RotateCaOptions): Promise<NextState> {
  const { passphrase, warn } = context.options;
  const isNew =
    spec.tls?.ca.kind === "own" &&
    (await context.inWorld({ spec }, (_spec, world) =>
      changeTrust({ spec, world }, command, async () => {
        const isMade = await makeNextCa(spec, { passphrase, warn }, (word) => recordEndorsements(spec, [word]));
        const { desired } = await context.inApi((_spec, { authority }) => authority.trustAnchors());
        const notes = desired.map((name) => ({ action: "changed-ca" as const, name }));
        if (isMade) await noteAccess(spec, world.clock.now(), notes);
        return isMade;
      }),
    ));
  onEvent?.({ type: "next-ca", isNew });
  return { spec };
}

/** The cluster file is written only when the plan is agreed to, so a plan that is refused leaves the old CA in charge. */
async function afterSuppliedCa(context: Context, spec: Spec, { onEvent }: RotateCaOptions): Promise<NextState> {
  const { passphrase, warn, env } = context.options;
  const { files, isNew } = await context.inWorld({ spec }, (_spec, world) =>
    whileLocked(spec, world, command, () =>
      withHostClocks(world.hostClocks, () => makeSuccessor(spec, { passphrase, warn })),
    ),
  );
  const present = readFileText(spec.file, { cwd: context.cwd, env });
  const { text, changes } = withoutSuppliedCa(present.text, spec, files);
  const desired = parseSpec(text, present.options);
  onEvent?.({ type: "next-ca", isNew, fileChanges: changes });
  return { spec: desired, rewrite: text };
}
