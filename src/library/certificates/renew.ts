import { makeChange } from "../change/change.js";
import type { ChangeOptions } from "../change/options.js";
import type { ChangeResult } from "../change/result.js";
import { demandMembers, demandTls } from "../check-options.js";
import type { Context } from "../context.js";

export interface RenewOptions extends ChangeOptions {
  /** Default: all members. */
  readonly members?: readonly string[] | undefined;
  /** Renew certificates that are not due too. */
  readonly force?: boolean | undefined;
}

/** Renew the members' certificates that are due. Nothing is restarted. */
export async function renewCertificates(context: Context, options: RenewOptions = {}): Promise<ChangeResult> {
  const spec = await context.readSpec();
  demandTls(spec, context.file);
  const { members = spec.members.map(({ name }) => name) } = options;
  const renew = options.force === true ? { members, before: Date.now() } : undefined;
  return context.inWorld({ check: true, renew }, (_spec, world) => {
    demandMembers(spec, members);
    const question = `Renew these certificates of ${spec.name}? Nothing is restarted.`;
    return makeChange(context, { spec, world, planning: { goal: "renewed", only: members }, question }, options);
  });
}
