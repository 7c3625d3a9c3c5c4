/** spec → the exact files and facts of one host. */
import type { OwnedPath, Owner } from "../../adapters/host/host.ts";
import { ownersConfig, supervisorOf } from "../../adapters/host/places/supervisors.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import type { Observation } from "../observe/observation.ts";
import { observedForUnits } from "../observe/present-configs.ts";
import { bootstrapPath, dataFolders, trustRoot } from "../observe/question.ts";
import { revealed, variableFilesOf, type VariableFile } from "../observe/secret-variables.ts";
import { joinCas } from "../observe/trusted-cas.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { bootstrapVariables, formingText } from "./bootstrap.ts";
import { etcdArguments } from "./etcd-arguments.ts";
import { settingsDigest } from "./settings-digest.ts";

export interface Desired {
  readonly directories: readonly OwnedPath[];
  readonly unit: {
    readonly path: string;
    readonly mode: string;
    readonly text: string;
    readonly variableFiles?: readonly VariableFile[];
  };
  /** Digest of everything that determines how the process is started. */
  readonly config: string;
  readonly bootstrap: { readonly path: string; readonly text: string };
  /** Owner of quorate's own files on the host. */
  readonly owner: Owner;
}

/** Suffix of the configuration digest of a member that serves clients both with TLS and without. */
export const servesBothWays = "+http";

/** Owner of quorate's own files on a host. */
export function stateOwnerOf(spec: Spec): Owner {
  const { user, group } = spec.service;
  return supervisorOf(spec).switchesUser ? { owner: "root", group: "root" } : { owner: user, group };
}

/**
 * The spec with what the records and hosts add: whether a CRL is read, the CAs as if no CA change were in progress, and
 * the members' present digests.
 */
export function settledSpec(
  spec: Spec,
  { trustAnchors, revokes, hosts }: Pick<Observation, "trustAnchors" | "revokes" | "hosts">,
): Spec {
  const { first = [], desired: cas = [] } = trustAnchors ?? {};
  const phase = { cas, reported: joinCas(cas) !== joinCas(first), renew: false, issuer: "desired" } as const;
  return { ...spec, tls: spec.tls && { ...spec.tls, revokes, phase }, ...observedForUnits(spec, { hosts }) };
}

/** Cache: rules ask for the same desired state many times, and a spec never changes. */
const known = new WeakMap<Spec, WeakMap<MemberSpec, Map<string, Desired>>>();

export function desiredOf(spec: Spec, member: MemberSpec, version: string, arch: string): Desired {
  const ofSpec = known.get(spec) ?? new WeakMap<MemberSpec, Map<string, Desired>>();
  const ofMember = ofSpec.get(member) ?? new Map<string, Desired>();
  const key = `${version} ${arch}`;
  const desired = ofMember.get(key) ?? makeDesired(spec, member, version, arch);
  known.set(spec, ofSpec.set(member, ofMember.set(key, desired)));
  return desired;
}

function makeDesired(spec: Spec, member: MemberSpec, version: string, arch: string): Desired {
  const { service } = spec;
  const { paths } = member;
  const own = { owner: service.user, group: service.group };
  const owner = stateOwnerOf(spec);
  if (platformKeeps(spec, "settings"))
    return {
      directories: dataFolders(member).map((path) => ({ path, mode: "0700", ...own })),
      unit: { path: paths.unit, mode: "0600", text: "" },
      config: ownersConfig,
      bootstrap: { path: bootstrapPath(member), text: formingText(spec, member) },
      owner,
    };
  const argv = etcdArguments(spec, member, version);
  const variables = Object.entries({ ...service.environment, ...unsupportedArch(version, arch) });
  // The digest has every value, wherever it is stored, so that no process differs for that.
  const environment = Object.fromEntries(variables.map(([name, value]) => [name, revealed(value)]));
  const variableFiles = variableFilesOf(spec, member);
  const open = Object.entries(environment).filter(([name]) => variableFiles.every((file) => file.name !== name));
  const settings = settingsDigest(
    { argv, environment, user: own, files: service.openFiles, memory: service.memoryMax },
    spec.presentConfigs?.[member.name],
    spec.presentPeerNames?.[member.name],
  );
  const phase = spec.tls?.phase;
  const both = spec.tls !== undefined && member.client.listen.some((url) => url.startsWith("http://"));
  const way = both ? `${settings}${servesBothWays}` : settings;
  const config = phase?.reported === true ? `${way}.${joinCas(phase.cas)}` : way;
  const { mode, text } = supervisorOf(spec).render({
    spec,
    member,
    argv,
    environment: { ...Object.fromEntries(open), QUORATE_CONFIG: config },
    variableFiles: variableFiles.map(({ path }) => path),
    bootstrapFile: bootstrapPath(member),
    bootstrapVariables,
  });
  return {
    directories: [
      { path: paths.state, mode: "0755", ...owner },
      { path: paths.binaries, mode: "0755", ...owner },
      ...(spec.tls === undefined ? [] : [{ path: trustRoot(spec, member), mode: "0755", ...owner }]),
      { path: paths.data, mode: "0700", ...own },
      ...(paths.wal === undefined ? [] : [{ path: paths.wal, mode: "0700", ...own }]),
    ],
    unit: { path: paths.unit, mode, text, ...(variableFiles.length > 0 && { variableFiles }) },
    config,
    bootstrap: { path: bootstrapPath(member), text: formingText(spec, member) },
    owner,
  };
}

/** 3.4 supports only amd64 and ppc64le (server/etcdmain/etcd.go checkSupportArch); elsewhere it has to be forced. */
function unsupportedArch(version: string, arch: string): Record<string, string> {
  return version.startsWith("3.4.") && !["amd64", "ppc64le", ""].includes(arch) ? { ETCD_UNSUPPORTED_ARCH: arch } : {};
}
