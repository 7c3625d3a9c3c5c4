/** Flags and variables → Connection. A flag wins over a preset, and both win over a variable. */
import { connectionTo } from "../../cluster-file/connection-to.ts";
import type { Connection, ConnectionTimeouts } from "../../cluster-file/connection.ts";
import { discoverEndpoints } from "../../world/discovery.ts";
import type { Session } from "../session.ts";
import { accessOptions, type AccessFlags } from "./flags.ts";
import { userLoginOf } from "./user.ts";
import { flagsInVariables } from "./variables.ts";

export interface Chosen {
  readonly connection: Connection;
  /** What named the endpoints, such as "--endpoints". */
  readonly origin: string;
  /** What runs there, if that is known. */
  readonly title?: string;
  /** What could not be read, as clauses. */
  readonly notes?: readonly string[];
}

interface Found {
  readonly endpoints: readonly string[];
  readonly origin: string;
  readonly serverName?: string | undefined;
}

const etcdctlDefault: Found = { endpoints: ["127.0.0.1:2379"], origin: "etcdctl's default" };

/** @throws QuorateError E_USAGE, E_DISCOVERY, E_NO_TERMINAL */
export async function connectionFromFlags(session: Session, name?: string): Promise<Chosen> {
  const { cwd, env } = session.terminal;
  const flags = session.access;
  const variables = flagsInVariables(env, flags);
  const preset = flags.preset && (await import("../../jobs/connect/here/presets.ts")).findPreset(flags.preset);
  const settings: AccessFlags = { ...variables, ...preset, ...flags };
  const { endpoints, origin, serverName } = await findEndpoints(session, settings);
  // The metrics of a preset are those of its own endpoint.
  const metricsUrls = flags.endpoints === undefined ? settings.listenMetricsUrls : flags.listenMetricsUrls;
  const request = {
    name,
    cwd,
    endpoints,
    metricsUrls: metricsUrls?.split(","),
    serverName,
    ca: settings.cacert,
    cert: settings.cert,
    key: settings.key,
    insecureTransport: settings.insecureTransport,
    insecureSkipTlsVerify: settings.insecureSkipTlsVerify,
    everyMember: settings.cluster,
    timeouts: timeoutsOf(settings),
  };
  // A mistake is reported before the password is asked for.
  connectionTo(request);
  const connection = connectionTo({ ...request, user: await userLoginOf(session, flags, variables) });
  const ofVariable = origin === "ETCDCTL_ENDPOINTS" && { endpoints };
  // No log or host shows Talos to a pod on its node.
  const platform = flags.preset === "talos" && { platform: flags.preset };
  return { connection: { ...connection, ...platform, words: wordsOf({ ...ofVariable, ...flags }) }, origin };
}

/** As in etcdctl, SRV records win over endpoints, except that no variable wins over a flag. */
async function findEndpoints(session: Session, settings: AccessFlags): Promise<Found> {
  const flags = session.access;
  const byFlag = flags.endpoints === undefined ? flags.preset && `--preset ${flags.preset}` : "--endpoints";
  const domain = byFlag === undefined ? settings.discoverySrv : flags.discoverySrv;
  if (domain) {
    const isSecure = settings.insecureDiscovery === false;
    const endpoints = await discoverEndpoints({ domain, service: settings.discoverySrvName, isSecure });
    return { endpoints, origin: `the SRV records of ${domain}`, serverName: isSecure ? domain : undefined };
  }
  if (settings.endpoints === undefined) return etcdctlDefault;
  return { endpoints: settings.endpoints.join(",").split(","), origin: byFlag ?? "ETCDCTL_ENDPOINTS" };
}

export function timeoutsOf(flags: AccessFlags): ConnectionTimeouts {
  const inSeconds = {
    dialMs: flags.dialTimeout,
    commandMs: flags.commandTimeout,
    keepaliveMs: flags.keepaliveTime,
    keepaliveAnswerMs: flags.keepaliveTimeout,
  };
  return Object.fromEntries(
    Object.entries(inSeconds).flatMap(([key, time]) => (time === undefined ? [] : [[key, Math.ceil(time * 1000)]])),
  );
}

/** The flags again as words, without a password or a token. */
export function wordsOf({ password, user, ...flags }: AccessFlags): string[] {
  const name = password || flags.passwordFile ? user : user?.split(":")[0];
  const values: Record<string, unknown> = { ...flags, user: name, authJwtToken: undefined };
  return accessOptions().flatMap((option) => {
    const value = values[option.attributeName()];
    const flag = `--${option.name()}`;
    if (value === undefined) return [];
    if (typeof value === "boolean") return [value ? flag : `${flag}=false`];
    if (option.name() === "ssh") return (flags.ssh ?? []).flatMap((host) => [flag, host]);
    return [flag, typeof value === "number" ? `${value}s` : String(value)];
  });
}
