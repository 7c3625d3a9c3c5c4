/** Compares this machine's cluster file with the applied one, and records a file as applied. */
import { isDeepStrictEqual } from "node:util";
import { readableCertificates } from "../../../adapters/pki/leaf-certificate.ts";
import { fingerprintsOf } from "../../../adapters/pki/pem.ts";
import { appliedFileIn, type AppliedFile, type Origin } from "../../../adapters/records/applied-file.ts";
import { textNow } from "../../../base/files/if-there.ts";
import { fileContextOf, operatorPath, type ReadOptions } from "../../../cluster-file/file-context.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { fieldsOf, type Fields } from "../../../cluster-file/text/fields.ts";
import { withoutPingUrl } from "../../../cluster-file/text/secret-ping.ts";
import { actorOf } from "../../../world/actor.ts";
import type { World } from "../../../world/world.ts";
import { afterApplying, latestOf, seenIn, takenBack, type TakenBack } from "./history.ts";

export interface FileSite {
  readonly spec: Spec;
  readonly world: Pick<World, "ledger" | "shared" | "clock">;
  /** The variables that the file names. */
  readonly env: ReadOptions["env"];
}

export interface RevertOptions {
  /** Go on although the cluster file takes back changes that were applied after it was written. */
  readonly acceptRevert?: boolean | undefined;
  /**
   * When the cluster file was written, in milliseconds since the epoch. It may take back what was applied before that,
   * and nothing later, whichever files this machine has had.
   */
  readonly fileTime?: number | undefined;
}

export function fieldsIn(text: string, { spec, env }: Pick<FileSite, "spec" | "env">): Fields {
  const options = { file: spec.file, env };
  function identify(path: string): string {
    const certificates = readableCertificates(textNow(operatorPath(fileContextOf(options), path)));
    return fingerprintsOf(certificates)
      .map((fingerprint) => fingerprint.slice(0, 16))
      .join("+");
  }
  return fieldsOf(text, options, identify);
}

/** A forged serial must leave room for the next one. */
const mostSerial = 2 ** 48;

/** The latest applied file that this machine or any host knows, whether or not that host's copy counts. */
export async function latestApplied({ ledger, shared }: FileSite["world"]): Promise<AppliedFile | undefined> {
  const claimed = (shared?.claims("file") ?? []).flatMap((claim) => appliedFileIn(claim) ?? []);
  const counting = await ledger.appliedFile();
  return latestOf([...(counting ? [counting] : []), ...claimed.filter(({ serial }) => serial < mostSerial)]);
}

/** Notes which applied changes this machine's file has. It may take these back later, by an edit. */
export async function noteSeen(
  text: string,
  applied: AppliedFile,
  site: Omit<FileSite, "world"> & { readonly world: Pick<World, "ledger"> },
): Promise<void> {
  const { ledger } = site.world;
  const before = await ledger.seenChanges();
  const seen = seenIn(fieldsIn(text, site), applied, before);
  if (!isDeepStrictEqual(seen, before)) await ledger.recordSeenChanges(seen);
}

/** The applied changes that this text would take back, and that its author is not known to have seen. */
export async function takenBackBy(
  text: string,
  { changes }: AppliedFile,
  site: FileSite,
  { fileTime }: Pick<RevertOptions, "fileTime"> = {},
): Promise<TakenBack[]> {
  const seen = await site.world.ledger.seenChanges();
  const isKnown = (name: string, { at }: Origin): boolean =>
    // git has whole seconds.
    fileTime === undefined ? seen.changes[name] === at : Date.parse(at) < fileTime + 1000;
  return takenBack(fieldsIn(text, site), changes, isKnown);
}

/** Records this text as the applied file. The hosts get that with the next exchange of the records. */
export async function recordApplied(
  text: string,
  before: AppliedFile | undefined,
  site: FileSite,
): Promise<AppliedFile> {
  const { ledger, clock } = site.world;
  const file = { text: withoutPingUrl(text), fields: fieldsIn(text, site) };
  const by = { at: new Date(clock.now()).toISOString(), ...actorOf(site.spec) };
  const isCounting = before?.serial === (await ledger.appliedFile())?.serial;
  const after = afterApplying(before, file, by);
  // The text of a copy that does not count must not get this machine's signature.
  if (after !== before || !isCounting) await ledger.recordAppliedFile({ ...after, ...file });
  return after;
}
