/** Finds the members on hosts that were named for ssh, whatever runs them. Changes nothing. */
import { QuorateError } from "../../../base/errors/errors.ts";
import { defaultName } from "../../../cluster-file/connection-to.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import type { HostsRequest } from "../../../cluster-file/machines.ts";
import { isHostDown } from "../../../engine/plan/hazards/reach.ts";
import { hostName, machineAt, targetsOf } from "../discovery/target.ts";
import { findMember } from "../discovery/find-member.ts";
import { sshWords } from "./access-over-ssh.ts";
import { openBareHost } from "../../../world/open-hosts.ts";
import type { ClusterOptions } from "../context.ts";
import { findWorkload } from "../workload/find-workload.ts";
import { connectionOnMachines } from "./on-machines.ts";
import type { FoundOnMachine } from "./on-machine.ts";
import { lastSearches } from "./searches.ts";

export interface HostsOptions extends Pick<ClusterOptions, "sudoPassword" | "warn"> {
  readonly env: NodeJS.ProcessEnv;
  /** It wins over the members' own certificates. */
  readonly login?: Connection["login"];
  readonly helperImage?: string | undefined;
}

/** A host that refuses the login or has another key is alive, and the operator has to correct that. */
export function ifDead(error: unknown): QuorateError {
  if (error instanceof QuorateError && (isHostDown(error.code) || error.code === "E_SSH_NAME")) return error;
  throw error;
}

/**
 * The member on a host that does not answer has no place, like one whose host was not named.
 * @throws QuorateError E_USAGE, E_ADOPT_*, E_NEEDS_HOSTS, E_NOT_ROOT, E_SSH_*; the first host's error if none answers
 */
export async function findOnHosts(request: HostsRequest, options: HostsOptions): Promise<Connection> {
  const { env, login, helperImage } = options;
  const unit = request.unit?.replace(/\.service$/, "");
  const opened = targetsOf(request.ssh).map((target, index) => {
    const machine = machineAt(target, request);
    return {
      word: request.ssh[index] ?? "",
      target,
      machine,
      host: openBareHost(hostName(target), machine, options.sudoPassword),
    };
  });
  try {
    const results = await Promise.all(
      opened.map(async (one) => ({
        ...one,
        found: await findMember(one.host, one.target, unit).catch(ifDead),
      })),
    );
    const searches = results.flatMap(({ found, ...rest }) => (found instanceof QuorateError ? [] : { ...rest, found }));
    for (const { word, found } of results) {
      if (!(found instanceof QuorateError)) continue;
      if (searches.length === 0) throw found;
      options.warn?.(`${word} cannot be reached, so nothing is read or changed there: ${found.message}`);
    }
    const container = searches.flatMap((search) => containerAt(search.word, search));
    if (container.length === searches.length) {
      const found = await findWorkload({ container, helperImage }, options);
      return { ...found, login: { ...login, user: login?.user ?? found.login?.user } };
    }
    lastSearches.set(request, new Map(searches.map(({ target, found }) => [JSON.stringify(target), found])));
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
