/** `quorate certs renew [MEMBER…]`. */
import { QuorateError } from "../../base/errors/errors.ts";
import { renewCertificates } from "../../jobs/certs/renew.ts";
import { targetOfRun } from "../connection/target.ts";
import { followChange } from "../follow-change.ts";
import { printDone } from "../print-result.ts";
import type { SecretOptions } from "../secrets.ts";
import type { Session } from "../session.ts";
import type { ChangeOptions } from "../verb.ts";
import { contextOf } from "../world.ts";

export interface RenewFlags extends SecretOptions, ChangeOptions {
  readonly force?: boolean;
  readonly caKey?: readonly string[];
  readonly also?: readonly string[];
  readonly dryRun?: boolean;
}

export async function run(session: Session, named: readonly string[], options: RenewFlags): Promise<number> {
  const members = named.length > 0 ? named : undefined;
  if (targetOfRun(session).kind === "hosts")
    return (await import("./on-hosts.ts")).renewOnHosts(session, members, options);
  if (options.caKey !== undefined)
    throw new QuorateError("E_USAGE", "--ca-key is for the hosts of --ssh", {
      next: "name the hosts with --ssh, or the key under `tls.ca` in the cluster file",
    });
  if (options.also !== undefined)
    throw new QuorateError("E_USAGE", "--also is for the hosts of --ssh", {
      next: "name the hosts with --ssh, or leave out --also",
    });
  if (options.dryRun === true)
    throw new QuorateError("E_USAGE", "--dry-run is for the hosts of --ssh", {
      next: "leave out --dry-run and --yes: it prints its plan, and changes nothing unless you agree",
    });
  const context = contextOf(session, options);
  const following = followChange(session, context, options);
  const result = await renewCertificates(context, { ...following, members, force: options.force });
  return printDone(session, result, `The certificates of ${result.plan.cluster} are renewed.`);
}
