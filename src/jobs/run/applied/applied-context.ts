/** Lets an emergency go on with the applied file, where this machine's cluster file is older. */
import type { AppliedFile } from "../../../adapters/records/applied-file.js";
import { readReplacements } from "../../../adapters/records/healing.js";
import { QuorateErrors } from "../../../base/errors/errors.js";
import { quorateText } from "../../../base/errors/instructions.js";
import { hasClusterFile } from "../../../cluster-file/connection.js";
import { parseSpec } from "../../../cluster-file/load.js";
import { sharesRecords } from "../../../cluster-file/local-cluster.js";
import { withReplacements } from "../../../cluster-file/replacements.js";
import type { Spec } from "../../../cluster-file/spec.js";
import { withOwnFields } from "../../../cluster-file/text/own-fields.js";
import { pullRecordsBriefly } from "../../../engine/apply/exchange-records.js";
import { connectedWorld } from "../../../world/connected.js";
import type { Context } from "../../connect/context.js";
import { fieldsIn, noteSeen, takenBackBy, type FileSite, type RevertOptions } from "./compare-file.js";
import { maySupply, type TakenBack } from "./history.js";
import { olderText } from "./older-file.js";

/** The job's own survey waits for a host that is slow. */
const connectSeconds = 5;

export interface AppliedContext {
  readonly context: Context;
  /** What this machine's file would have taken back. */
  readonly takenBack: readonly TakenBack[];
}

/**
 * For a repair, a restore or a renewal. Only a record that counts supplies the file; any other leaves the context as it
 * is, and the plan is then refused with the differences.
 */
export async function withAppliedFile(given: Context, options: RevertOptions): Promise<Context> {
  if (options.acceptRevert === true || given.isAppliedFile === true) return given;
  const written = await given.readText();
  const spec = written === undefined ? undefined : await given.readSpec();
  if (spec === undefined || !hasClusterFile(spec) || !sharesRecords(spec)) return given;
  const found = await appliedContext(given, { pulls: true });
  if (found === undefined) return given;
  const printing = quorateText(spec, "state", "file");
  given.options.warn?.(
    `${olderText(found.takenBack)}. This run uses the applied file, which ${printing} prints; with --accept-revert it would use yours`,
  );
  return found.context;
}

/** @returns undefined when the file is not older than a record that counts, or this machine cannot use that record */
export async function appliedContext(
  given: Context,
  { pulls = false }: { readonly pulls?: boolean } = {},
): Promise<AppliedContext | undefined> {
  const { env } = given.options;
  const written = await given.readText();
  if (written === undefined || given.hasOneWorld === true) return undefined;
  return given.inWorld({ observing: true, connectSeconds }, async (spec, world) => {
    if (pulls) await pullRecordsBriefly({ spec, world });
    const applied = await world.ledger.appliedFile();
    if (applied === undefined) return undefined;
    const site = { spec, world, env };
    await noteSeen(written, applied, site);
    const takenBack = await takenBackBy(written, applied, site);
    if (takenBack.length === 0) return undefined;
    const later = appliedSpec(applied, written, site, given);
    return later && { context: contextOf(given, later.spec, later.text), takenBack };
  });
}

/**
 * The applied file with the paths and logins of this machine's, whose text is `written` and whose spec is in `site`.
 * @returns undefined when it names a file or a variable that this machine lacks, or more than its copy may
 */
export function appliedSpec(
  applied: AppliedFile,
  written: string,
  site: FileSite,
  { cwd, options }: Context,
): { readonly spec: Spec; readonly text: string } | undefined {
  const { spec: own, world } = site;
  const { file, login, timeouts, everyMember, words, keyWords, sudo } = own;
  const ofCaller = { login, timeouts, everyMember, words, keyWords, sudo };
  try {
    const text = withOwnFields(applied.text, written);
    const isSigned = world.shared?.isSigned ?? true;
    const trust = { isSigned, namesMachines: world.shared === undefined || (isSigned && own.tls?.ca.kind === "own") };
    if (!maySupply(fieldsIn(text, site), fieldsIn(written, site), trust)) return undefined;
    const spec = withReplacements(parseSpec(text, { file, cwd, env: options.env }), readReplacements(own.stateDir));
    return { spec: { ...spec, ...ofCaller }, text };
  } catch (error) {
    if (error instanceof QuorateErrors) return undefined;
    throw error;
  }
}

function contextOf(given: Context, spec: Spec, text: string): Context {
  const inWorld: Context["inWorld"] = (needs, work) => given.inWorld({ ...needs, spec: needs.spec ?? spec }, work);
  return {
    ...given,
    isAppliedFile: true,
    readConnection: async () => spec,
    readSpec: async () => spec,
    readText: async () => text,
    inWorld,
    inApi: (work) => inWorld({ observing: true }, work),
    inConnection: (work) => inWorld({ observing: true }, (_, world) => work(spec, connectedWorld(spec, world))),
  };
}
