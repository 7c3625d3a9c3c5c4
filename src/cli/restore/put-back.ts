/** `quorate keys restore` and `quorate keys undelete`. */
import { invariant, QuorateError } from "../../base/errors/errors.js";
import { withSourceNamed } from "../keys/from-option.js";
import type { Session } from "../session.js";
import type { RestoreFlags } from "./flags.js";
import { jobOf } from "./job.js";
import { intoLive } from "./keys.js";

type Flags = Omit<RestoreFlags, "name"> & { readonly name?: string; readonly toPrefix?: string };

export async function restore(session: Session, args: readonly string[], flags: Flags): Promise<number> {
  const names = args.length > 0 ? args : undefined;
  if (names === undefined && flags.prefix === undefined)
    throw new QuorateError("E_USAGE", "a key or --prefix is missing", {
      next: 'name the keys, or add --prefix PREFIX; the prefix "" chooses all keys',
    });
  if (names !== undefined && flags.prefix !== undefined)
    throw new QuorateError("E_USAGE", "name either keys or --prefix", {
      next: "leave out one of them; a backup is named with --from",
    });
  const { from: backup, snapshot, vault } = withSourceNamed(flags, session.terminal.cwd);
  const { from: _from, name, prefix = "", toPrefix, ...rest } = flags;
  const job = jobOf(backup, {
    ...rest,
    ...(name !== undefined && { name: [name] }),
    ...(snapshot !== undefined && { snapshot }),
    vault,
    prefix,
    intoLiving: true,
  });
  invariant(job.kind === "keys", "these flags choose keys");
  return intoLive(session, { ...job, options: { ...job.options, names, toPrefix } });
}

export const undelete = (session: Session, args: readonly string[], flags: Flags): Promise<number> =>
  restore(session, args, { ...flags, beforeDeletion: true });
