/** A file of the right shape → the spec. Never fails: invalid values are kept for the rules to report. */
import { Secret } from "../../base/errors/secret.ts";
import { pathText } from "../problem.ts";
import { settingValue } from "../flags/kinds.ts";
import { resolveHeal } from "../heal.ts";
import { resolveMaintenance } from "../maintenance.ts";
import { parseSize } from "../quantities.ts";
import type { ClusterFile } from "../shape/schema.ts";
import type { ReleaseSpec } from "../release-spec.ts";
import type { ConsumersSpec, ServiceSpec, Spec } from "../spec.ts";
import { operatorPath, type FileContext } from "../file-context.ts";
import { memberEntries, spareEntriesOf, type MemberEntry } from "./entries.ts";
import { resolveAuth } from "./auth.ts";
import { resolveDrill } from "./drill.ts";
import { resolveBackup } from "./backup.ts";
import { localSlots, resolveMember } from "./member.ts";
import { nodeLoginTls, resolveTls, writtenTls } from "./tls.ts";
import { resolveClients } from "./clients.ts";

/** What the rules check: the spec, and the file that it was made from. */
export interface Candidate {
  readonly spec: Spec;
  readonly file: ClusterFile;
  /** In the order of spec.members. */
  readonly entries: readonly MemberEntry[];
  /** In the order of spec.heal.spares. */
  readonly spareEntries: readonly MemberEntry[];
  readonly context: FileContext;
  /** Whether members of the wrong shape were left out, so that the number of members is unknown. */
  readonly partial: boolean;
}

export const officialSite = "https://github.com/etcd-io/etcd/releases/download";

/** Where binaries come from by default. */
export const usualRelease: ReleaseSpec = {
  sources: ["cache", "official", "distribution", "build"],
  ...{ given: undefined, mirror: officialSite, suites: [] },
};

export interface LeftOut {
  /** Indexes in the original list of the members that were left out. */
  readonly skipped: readonly number[];
  /** Whether members were left out, from a list or a mapping. */
  readonly partial: boolean;
}

/** @param left the members that `file` no longer has. */
export function resolveSpec(
  file: ClusterFile,
  context: FileContext,
  left: LeftOut = { skipped: [], partial: false },
): Candidate {
  const entries = memberEntries(file.members, left.skipped);
  const names = entries.map(({ name }) => name);
  const slots = localSlots(names);
  const tls = writtenTls(file);
  const stateDir = operatorPath(context, file.state ?? `.quorate/${file.name}`);
  const spareEntries = spareEntriesOf(file);
  const spares = spareEntries.map((entry) => resolveMember(file, entry, 0, stateDir, context));
  const everyName = [...names, ...spares.map(({ name }) => name)];
  const heal = file.heal === undefined ? undefined : resolveHeal(file.heal, spares);
  const clients = resolveClients(file, context);
  const spec: Spec = {
    name: file.name,
    ...(file.hosts === "kubeadm" && { platform: file.hosts }),
    token: file.etcd?.token ?? file.name,
    file: context.file,
    stateDir,
    ...(file["accept-logged-input"] === "true" && { acceptsLoggedInput: true }),
    etcd: {
      version: file.etcd?.version,
      settings: resolveSettings(file.etcd?.settings ?? {}),
      accept: file.etcd?.accept ?? [],
    },
    members: entries.map((entry, index) => resolveMember(file, entry, slots[index] ?? index, stateDir, context)),
    former: [],
    tls: file.hosts === "kubeadm" ? nodeLoginTls(stateDir, context) : tls && resolveTls(tls, everyName, context),
    service: resolveService(file, context),
    ...(file.auth !== undefined && { auth: resolveAuth(file.auth, context) }),
    ...(file.backup !== undefined && { backup: resolveBackup(file.backup, stateDir, context) }),
    ...(file.maintenance !== undefined && { maintenance: resolveMaintenance(file.maintenance, heal?.mode === "on") }),
    release: resolveRelease(file.release, context),
    ...(file.drill !== undefined && { drill: resolveDrill(file.drill) }),
    ...(heal !== undefined && { heal }),
    ...(clients.length > 0 && { clients }),
    consumers: resolveConsumers(file.consumers),
  };
  return { spec, file, entries, spareEntries, context, partial: left.partial };
}

const supervisorKinds = { ssh: "systemd", local: "process", kubeadm: "static-pod" } as const;

function resolveService(file: ClusterFile, context: FileContext): ServiceSpec {
  const { user = file.hosts === "kubeadm" ? "root" : "etcd", group = user } = file.service ?? {};
  const memory = file.service?.["memory-max"];
  const local = file.hosts === "local";
  return {
    kind: supervisorKinds[file.hosts ?? "ssh"],
    user: local ? context.user : user,
    group: local ? context.group : group,
    openFiles: Number(file.service?.["open-files"] ?? "65536"),
    memoryMax: memory === undefined ? undefined : parseSize(memory),
    ...(file.service?.environment !== undefined && {
      environment: resolveEnvironment(file.service.environment, context),
    }),
  };
}

/** A value that the operator keeps out of the file may be a secret. */
function resolveEnvironment(
  written: Readonly<Record<string, string>>,
  { substituted = [] }: FileContext,
): Record<string, string | Secret> {
  const isSecret = (name: string): boolean => substituted.includes(pathText(["service", "environment", name]));
  return Object.fromEntries(
    Object.entries(written).map(([name, value]) => [name, isSecret(name) ? new Secret(value) : value]),
  );
}

export function resolveRelease(written: ClusterFile["release"], context: FileContext): ReleaseSpec {
  const usual = usualRelease.sources;
  return {
    sources: written?.sources ?? (written?.from === undefined ? usual : ["given", ...usual]),
    given: written?.from === undefined ? undefined : operatorPath(context, written.from),
    mirror: (written?.mirror ?? officialSite).replace(/\/+$/, ""),
    suites: written?.suites ?? [],
  };
}

export function resolveConsumers(written: ClusterFile["consumers"]): ConsumersSpec {
  return {
    flannelPrefix: written?.["flannel-prefix"] ?? "/kubernetes/network",
    clusterCidr: written?.["cluster-cidr"] ?? "172.30.0.0/16",
    serviceCidr: written?.["service-cidr"] ?? "10.254.0.0/16",
    ...(written?.["flannel-prefix"] !== undefined && { isPrefixNamed: true }),
    ...(written?.["cluster-cidr"] !== undefined && { isClusterCidrNamed: true }),
  };
}

type WrittenSettings = NonNullable<NonNullable<ClusterFile["etcd"]>["settings"]>;

/** Settings in the form that etcd reads. An invalid value stays unchanged, so that the rules report it. */
function resolveSettings(written: WrittenSettings): Record<string, string> {
  return Object.fromEntries(
    Object.entries(written).map(([name, value]) => [
      name,
      settingValue(name, settingText(value)) ?? settingText(value),
    ]),
  );
}

export const settingText = (value: WrittenSettings[string]): string =>
  typeof value === "string" ? value : value.join(",");
