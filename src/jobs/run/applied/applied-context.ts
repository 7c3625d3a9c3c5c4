/** Lets an emergency go on with the applied file, where this machine's cluster file is older. */
import type { AppliedFile } from "../../../adapters/records/applied-file.ts";
import { readReplacements } from "../../../adapters/records/healing.ts";
import { QuorateError, QuorateErrors } from "../../../base/errors/errors.ts";
import { hasClusterFile } from "../../../cluster-file/connection.ts";
import { parseSpec } from "../../../cluster-file/load.ts";
import { sharesRecords } from "../../../cluster-file/local-cluster.ts";
import { withReplacements } from "../../../cluster-file/replacements.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { withOwnFields } from "../../../cluster-file/text/own-fields.ts";
import { pullRecordsBriefly } from "../../../engine/apply/exchange-records.ts";
import { connectedWorld } from "../../../world/connected.ts";
import type { HostSite } from "../../../world/upkeep-world.ts";
import type { Context, WorldNeeds } from "../../connect/context.ts";
import { fieldsIn, noteSeen, takenBackBy, type FileSite, type RevertOptions } from "./compare-file.ts";
import { maySupply, type TakenBack } from "./history.ts";
import { appliedInUseText } from "./older-file.ts";

/** The job's own survey waits for a host that is slow. */
const connectSeconds = 5;

/** For a command that works without the hosts, and so neither waits long for them nor asks for sudo's password. */
export const briefly: WorldNeeds = { observing: true, connectSeconds: 2, isUnattended: true };

/** Reads the shared records, and gives up the hosts that have not answered, so that closing does not wait for them. */
export async function pullOrAbandon({ spec, world }: HostSite): Promise<void> {
  await pullRecordsBriefly({ spec, world });
  const read = world.shared?.answering() ?? [];
  for (const { name } of spec.members) if (!read.includes(name)) world.host(name).abandon?.();
}

export interface Reading {
  /** Read the hosts' records first. */
  readonly pulls?: boolean | undefined;
  /** The command needs no host otherwise. */
  readonly isBrief?: boolean | undefined;
}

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
  const found = await appliedContext(given, { pulls: true }).catch(noneWithoutLogin);
  if (found === undefined) return given;
  given.options.warn?.(`${appliedInUseText(spec, found.takenBack)}; with --accept-revert it would use yours`);
  return found.context;
}

/** When all nodes of kubeadm are lost, a restore makes a login from the backup. Any other job reports the lack. */
function noneWithoutLogin(error: unknown): undefined {
  if (error instanceof QuorateError && error.code === "E_TLS_FILE") return undefined;
  throw error;
}

/** @returns undefined when the file is not older than a record that counts, or this machine cannot use that record */
export async function appliedContext(
  given: Context,
  { pulls = false, isBrief = false }: Reading = {},
): Promise<AppliedContext | undefined> {
  const { env } = given.options;
  const written = await given.readText();
  if (written === undefined || given.hasOneWorld === true) return undefined;
  return given.inWorld(isBrief ? briefly : { observing: true, connectSeconds }, async (spec, world) => {
    if (pulls) await (isBrief ? pullOrAbandon : pullRecordsBriefly)({ spec, world });
    const applied = await world.ledger.appliedFile();
    if (applied === undefined) return undefined;
    const site = { spec, world, env };
    // An export also works with records that it cannot write.
    await noteSeen(written, applied, site).catch(() => undefined);
    const takenBack = await takenBackBy(written, applied, site);
    if (takenBack.length === 0) return undefined;
    const later = appliedSpec(applied, written, site, given);
    return later && { context: contextOf(given, later.spec, later.text), takenBack };
  });
}

/**
 * The applied file with the paths and logins of this machine's, whose text is `written` and whose spec is in `site`.
 * @returns undefined when it names more than its copy may, or this machine cannot tell that
 */
export function appliedText(applied: AppliedFile, written: string, site: FileSite): string | undefined {
  const { spec, world } = site;
  const isSigned = world.shared?.isSigned ?? true;
  const namesMachines = world.shared === undefined || (isSigned && spec.tls?.ca.kind === "own");
  try {
    const text = withOwnFields(applied.text, written);
    // Such a copy may supply everything, so its variables need no values here.
    if (isSigned && namesMachines) return text;
    return maySupply(fieldsIn(text, site), fieldsIn(written, site), { isSigned, namesMachines }) ? text : undefined;
  } catch (error) {
    if (error instanceof QuorateErrors) return undefined;
    throw error;
  }
}

/**
 * As `appliedText`, with its spec.
 * @returns undefined when it names a file or a variable that this machine lacks, or more than its copy may
 */
export function appliedSpec(
  applied: AppliedFile,
  written: string,
  site: FileSite,
  { cwd, options }: Context,
): { readonly spec: Spec; readonly text: string } | undefined {
  const text = appliedText(applied, written, site);
  if (text === undefined) return undefined;
  const own = site.spec;
  const { file, login, timeouts, everyMember, words, keyWords, sudo } = own;
  const ofCaller = { login, timeouts, everyMember, words, keyWords, sudo };
  try {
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
