/** The hosts that were named for ssh, each with a member, clients or both. */
import type { Host } from "../../../adapters/host/host.ts";
import { invariant, QuorateError } from "../../../base/errors/errors.ts";
import type { HostsRequest } from "../../../cluster-file/machines.ts";
import type { HostSpec } from "../../../cluster-file/spec.ts";
import { hostName, machineAt, targetsOf, type Target } from "../../connect/discovery/target.ts";
import { whyOf } from "../../connect/machines/why.ts";
import type { RenewalChoice } from "./decide.ts";
import { namedPathsOn } from "./named-files.ts";
import { surveyHost, type HostSurvey } from "./survey.ts";
import { withCallersAccess } from "../../../world/access.ts";
import { openBareHost } from "../../../world/open-hosts.ts";
import type { ClusterOptions } from "../../connect/context.ts";
import { ifDead } from "../../connect/machines/on-hosts.ts";
import { unnamedMembers } from "./listing.ts";

export interface CertificateHostsOptions extends HostsRequest, Pick<ClusterOptions, "sudoPassword"> {}

type SurveyOptions = CertificateHostsOptions & Pick<RenewalChoice, "also">;

export interface NamedHosts {
  /** Those that have answered. */
  readonly surveys: readonly HostSurvey[];
  /** A sentence for each of the others, and for members whose hosts were not named. */
  readonly unreachable: readonly string[];
  surveyAgain(): Promise<HostSurvey[]>;
  machine(name: string): HostSpec;
  /** @param state the directory of its lock */
  host(name: string, state?: string): Host;
}

/** @throws QuorateError E_USAGE, E_ADOPT_*, E_NOT_ROOT, E_SSH_*; a dead host's error only if no member is found */
export function onNamedHosts<T>(options: SurveyOptions, work: (hosts: NamedHosts) => Promise<T>): Promise<T> {
  return withCallersAccess(async () => {
    const opened = new Map<string, Host>();
    try {
      return await work(await surveyAll(options, opened));
    } finally {
      await Promise.allSettled([...opened.values()].map((host) => host.close()));
    }
  });
}

async function surveyAll(options: SurveyOptions, opened: Map<string, Host>): Promise<NamedHosts> {
  const targets = new Map(targetsOf(options.ssh).map((target) => [hostName(target), target]));
  if (targets.size === 0) throw new QuorateError("E_USAGE", "no host is named");
  function targetNamed(name: string): Target {
    const target = targets.get(name);
    invariant(target !== undefined, "the host was named");
    return target;
  }
  const machine = (name: string): HostSpec => machineAt(targetNamed(name), options);
  function host(name: string, state?: string): Host {
    const key = `${name} ${state}`;
    const one = opened.get(key) ?? openBareHost(name, machine(name), options.sudoPassword, { state });
    opened.set(key, one);
    return one;
  }
  const survey = async (name: string): Promise<HostSurvey> =>
    surveyHost(
      host(name),
      targetNamed(name),
      options.unit?.replace(/\.service$/, ""),
      namedPathsOn(name, options.also),
    );
  const names = [...targets.keys()];
  const results = await Promise.all(names.map(async (name) => ({ name, result: await survey(name).catch(ifDead) })));
  const surveys = results.flatMap(({ result }) => (result instanceof QuorateError ? [] : [result]));
  const dead = results.flatMap(({ name, result }) => (result instanceof QuorateError ? [{ name, error: result }] : []));
  if (surveys.every(({ found }) => found === undefined)) throw dead[0]?.error ?? noMember(names);
  return {
    surveys,
    unreachable: [
      ...dead.map(({ name, error }) => `The certificates on ${name} are unknown: ${whyOf(error, name)}.`),
      ...unnamedMembers(surveys, dead.length),
    ],
    surveyAgain: () => Promise.all(surveys.map(({ name }) => survey(name))),
    machine,
    host,
  };
}

const noMember = (names: readonly string[]): QuorateError =>
  new QuorateError("E_ADOPT_NONE", `no etcd was found on ${names.join(", ")}`, {
    next: "name the members' hosts too, which have the CAs and CRLs; name an unusual unit with --unit",
  });
