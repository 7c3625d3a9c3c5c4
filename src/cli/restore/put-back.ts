/** `quorate keys restore` and `quorate keys undelete`. */
import { invariant, QuorateError } from "../../base/errors/errors.js";
import { withSourceNamed } from "../keys/from-option.js";
import type { Session } from "../session.js";
import type { RestoreFlags } from "./flags.js";
import { jobOf } from "./job.js";
import { intoLive } from "./keys.js";

type Flags = Omit<RestoreFlags, "name"> & { readonly name?: string };

export async function restore(session: Session, _args: readonly string[], flags: Flags): Promise<number> {
  if (flags.prefix === undefined)
    throw new QuorateError("E_USAGE", "--prefix is missing", {
      next: 'add --prefix PREFIX; the prefix "" chooses all keys',
    });
  const { from: backup, snapshot, vault } = withSourceNamed(flags, session.terminal.cwd);
  const { from: _from, name, ...rest } = flags;
  const job = jobOf(backup, {
    ...rest,
    ...(name !== undefined && { name: [name] }),
    ...(snapshot !== undefined && { snapshot }),
    vault,
    intoLiving: true,
  });
  invariant(job.kind === "keys", "these flags choose keys");
  return intoLive(session, job);
}

export const undelete = (session: Session, args: readonly string[], flags: Flags): Promise<number> =>
  restore(session, args, { ...flags, beforeDeletion: true });
