import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { adviceFor, keptText, platformKeeps } from "../../platforms/of-cluster.ts";
import { makeChange } from "../run/change.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import { demandMembers, demandTls } from "../run/check-options.ts";
import type { Context } from "../connect/context.ts";
import type { ClientChoices } from "../../engine/plan/clients/scene.ts";
import { withAppliedFile } from "../run/applied/applied-context.ts";

export interface RenewOptions extends ChangeOptions, Pick<ClientChoices, "clients"> {
  /** Default: all members. */
  readonly members?: readonly string[] | undefined;
  /** Renew certificates that are not due too. */
  readonly force?: boolean | undefined;
}

/**
 * Renew the certificates that are due, of the members and of the listed clients. No member is restarted.
 * @throws QuorateError E_KUBEADM for a cluster of kubeadm, after its login was read from the nodes again;
 * E_CA_KEY_ABSENT for `force` without the CA's key
 */
export async function renewCertificates(given: Context, options: RenewOptions = {}): Promise<ChangeResult> {
  const context = platformKeeps(await given.readSpec(), "certificates") ? given : await withAppliedFile(given, options);
  const spec = await context.readSpec();
  demandTls(spec, context.file);
  const { members = spec.members.map(({ name }) => name) } = options;
  if (platformKeeps(spec, "certificates")) {
    demandMembers(spec, members);
    throw await refusal(context, spec, options);
  }
  const renew = options.force === true ? { members, before: Date.now() } : undefined;
  return context.inWorld({ check: true, renew }, (_spec, world) => {
    demandMembers(spec, members);
    const own = world.authority.ownCertificate?.();
    // A renewal that is only due can wait for a machine with the key. One that was asked for must not pass as done.
    if (renew !== undefined && own?.hasCaKey === false)
      throw new QuorateError("E_CA_KEY_ABSENT", "a forced renewal needs the CA's key, which is not on this machine");
    const question = `Renew these certificates of ${spec.name}? ${spec.clients ? "No member" : "Nothing"} is restarted.`;
    const planning = { goal: "renewed", only: members, clients: options.clients } as const;
    return makeChange(context, { spec, world, planning, question }, options);
  });
}

/** Whoever has just run kubeadm's command would otherwise see the old end of quorate's copy for up to a day. */
async function refusal(context: Context, spec: Spec, { dryRun }: RenewOptions): Promise<QuorateError> {
  const rereads = dryRun !== true;
  if (rereads) await context.inWorld({ rereadLogin: true }, async () => undefined);
  const done = rereads ? "; quorate has only read its copy of healthcheck-client from the nodes again" : "";
  const advice = adviceFor(spec, { kind: "renew-certificates", members: [] });
  return new QuorateError("E_KUBEADM", `${keptText(spec, "certificates")}${done}`, advice);
}
