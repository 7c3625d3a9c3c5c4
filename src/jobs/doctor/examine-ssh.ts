/** The hosts that `doctor` is given without a cluster file. */
import type { HostsRequest } from "../../cluster-file/machines.ts";
import type { Access } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { hostName, machineAt, targetsOf } from "../connect/discovery/target.ts";
import { deadlineFor, hostWithDeadline } from "../connect/machines/deadline.ts";
import type { HostOptions } from "./hosts/examine-host.ts";
import { examineTargets, type ExaminedTargets } from "./hosts/examine-targets.ts";
import { accessOverSsh } from "../connect/machines/access-over-ssh.ts";
import { openBareHost } from "../../world/open-hosts.ts";
import type { Context } from "../connect/context.ts";
import type { FoundMembers } from "../connect/machines/searches.ts";
import { findMember } from "../connect/discovery/find-member.ts";
import { clock } from "../../world/real-clock.ts";

export type SshOptions = HostOptions & HostsRequest & { readonly found?: FoundMembers | undefined };

export interface ExaminedOverSsh extends ExaminedTargets {
  /** Present where the repairs work with the same flags. */
  readonly access?: Access | undefined;
}

/** @throws QuorateError E_USAGE for a text that names no host. A host that fails is a part of the answer */
export async function examineSsh({ options }: Pick<Context, "options">, asked: SshOptions): Promise<ExaminedOverSsh> {
  const targets = targetsOf(asked.ssh).map((target) => {
    const spec = machineAt(target, asked);
    return {
      target,
      host: hostWithDeadline(openBareHost(hostName(target), spec, options.sudoPassword), deadlineFor([spec])),
    };
  });
  try {
    const examined = await examineTargets(targets, clock, {
      ...asked,
      unit: asked.unit?.replace(/\.service$/, ""),
      find: async (host, target, unit) => asked.found?.get(JSON.stringify(target)) ?? findMember(host, target, unit),
    });
    return { ...examined, access: accessOverSsh(asked, examined.found) };
  } finally {
    await Promise.allSettled(targets.map(({ host }) => host.close()));
  }
}
