/** Finds the members on hosts that were named for ssh, whatever runs them. Changes nothing. */
import { defaultName } from "../../cluster-file/connection-to.js";
import type { Connection } from "../../cluster-file/connection.js";
import type { HostsRequest } from "../../cluster-file/machines.js";
import { hostName, machineAt, targetsOf } from "../../use-cases/adopt/target.js";
import { findMember } from "../../use-cases/doctor/hosts/find-member.js";
import { sshWords } from "../../use-cases/found/access-over-ssh.js";
import { openBareHost } from "../../world/open-hosts.js";
import type { ClusterOptions } from "../context.js";
import { findWorkload } from "../workloads/find-workload.js";
import { connectionOnMachines, type FoundOnMachine } from "./on-machines.js";

export interface HostsOptions extends Pick<ClusterOptions, "sudoPassword" | "warn"> {
  readonly env: NodeJS.ProcessEnv;
  /** It wins over the members' own certificates. */
  readonly login?: Connection["login"];
  readonly helperImage?: string | undefined;
}

/** @throws QuorateError E_USAGE, E_ADOPT_*, E_NEEDS_HOSTS, E_NOT_ROOT, or the error of a host that cannot be reached */
export async function findOnHosts(request: HostsRequest, options: HostsOptions): Promise<Connection> {
  const { env, login, helperImage } = options;
  const unit = request.unit?.replace(/\.service$/, "");
  const opened = targetsOf(request.ssh).map((target) => {
    const machine = machineAt(target, request);
    return { target, machine, host: openBareHost(hostName(target), machine, options.sudoPassword) };
  });
  try {
    const searches = await Promise.all(
      opened.map(async ({ target, ...rest }) => ({ ...rest, found: await findMember(rest.host, target, unit) })),
    );
    const container = searches.flatMap((search, index) => containerAt(request.ssh[index] ?? "", search));
    if (container.length === searches.length) {
      const found = await findWorkload({ container, helperImage }, options);
      return { ...found, login: { ...login, user: login?.user ?? found.login?.user } };
    }
    const base = { name: defaultName, members: [], login, words: sshWords(request) };
    return await connectionOnMachines(base, searches, { request, env });
  } finally {
    await Promise.allSettled(opened.map(({ host }) => host.close()));
  }
}

/** A container that no unit runs is its engine's to stop. @returns it as `--container` names it */
const containerAt = (
  host: string,
  {
    found: {
      member: { supervisor },
    },
  }: FoundOnMachine,
): string[] =>
  supervisor.kind === "container" && supervisor.fact?.name !== undefined ? [`${host}/${supervisor.fact.name}`] : [];
