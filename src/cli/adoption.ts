/** Reading a cluster that quorate did not create, and taking it over. */
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { planLines } from "../render/plan-text.js";
import { adoptMembers } from "../jobs/adopt/adopt-members.js";
import { adoptionOf } from "../jobs/adopt/adoption.js";
import { inspectAnyCluster, type InspectionRequest } from "../jobs/adopt/inspect-cluster.js";
import { readOwnTrust, type TrustFiles } from "../jobs/adopt/own-trust.js";
import type { AnyAdoption } from "../jobs/adopt/report-types.js";
import type { Target } from "../jobs/connect/discovery/target.js";
import { askAt } from "../engine/observe/settings/routes.js";
import { clientCredentialsOf } from "../jobs/connect/discovery/member-certificates.js";
import type { FoundHere } from "../jobs/connect/here/find-here.js";
import { openWorld } from "../world/open.js";
import { demandConsent } from "./ask.js";
import { withAccessFlags } from "./connection/access.js";
import { onInterrupt } from "./interrupt.js";
import { viewOf } from "./live-view.js";
import { loginOf, type LoginOptions } from "./login.js";
import { secretsOf, type SecretOptions } from "./secrets.js";
import { exit, type Session } from "./session.js";

export interface AdoptOptions extends SecretOptions, LoginOptions {
  readonly name?: string;
  readonly unit?: string;
  readonly cacert?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly caKey?: string;
  readonly peerCacert?: string;
  readonly peerCaKey?: string;
  readonly gone?: readonly string[];
  readonly settingsOf?: string;
  readonly look?: boolean;
  readonly yes?: boolean;
}

/** Hosts as they were named, or a member of this machine. */
export type Subject = { readonly targets: readonly Target[] } | { readonly here: FoundHere };

export interface Inspected {
  readonly adoption: AnyAdoption;
  readonly secrets: ReturnType<typeof secretsOf>;
  readonly open: InspectionRequest["open"];
}

/** Changes nothing. */
export async function inspectAdoption(session: Session, subject: Subject, options: AdoptOptions): Promise<Inspected> {
  const { cwd, env } = session.terminal;
  const secrets = secretsOf(session, options);
  const here = "here" in subject ? subject.here : undefined;
  const targets = "here" in subject ? [subject.here.member.target] : subject.targets;
  const ssh = loginOf(session, {
    ...options,
    sshUser: options.sshUser ?? common(targets.map(({ user }) => user)),
    sshPort: options.sshPort ?? common(targets.map(({ port }) => port?.toString())),
  });
  const warn = (line: string): void => session.warn(`! ${line}`);
  const request: InspectionRequest = {
    name: options.name ?? "etcd",
    targets,
    unit: here?.runner === "unit" ? here.id : options.unit?.replace(/\.service$/, ""),
    ssh,
    trust: await readOwnTrust(trustFilesOf(session, options, here), cwd, resolve(cwd, session.file)),
    gone: options.gone,
    reading: { file: session.file, cwd, env },
    warn,
    open: async (spec) => openWorld(await withAccessFlags(session, spec), { ...secrets, warn }),
  };
  const found = await inspectAnyCluster(request);
  const { settingsOf, look } = options;
  const describing = { ...request, settingsOf, look, releaseFrom: here && programsOf(here) };
  return { adoption: adoptionOf(found, describing, request.reading, Date.now()), secrets, open: request.open };
}

/** A flag wins over a variable, and both win over the files of a unit on this machine. */
function trustFilesOf({ terminal }: Session, options: AdoptOptions, here: FoundHere | undefined): TrustFiles {
  const hasTls = here?.runner === "unit" && askAt(here.member)?.scheme === "https";
  const own = hasTls ? clientCredentialsOf(here.member) : {};
  const said = (option: string | undefined, variable: string): string | undefined =>
    option ?? (terminal.env[variable] || undefined);
  const cert = said(options.cert, "ETCDCTL_CERT");
  const key = said(options.key, "ETCDCTL_KEY");
  const { caKey, peerCacert, peerCaKey } = options;
  return {
    cacert: said(options.cacert, "ETCDCTL_CACERT") ?? own.ca,
    ...((cert ?? key) === undefined ? { cert: own.cert, key: own.key } : { cert, key }),
    caKey,
    peerCacert,
    peerCaKey,
  };
}

/** With the programs that the unit runs, a repair needs no download. */
function programsOf({ runner, member: { binary } }: FoundHere): string | undefined {
  if (runner !== "unit" || binary?.startsWith("/") !== true) return undefined;
  const directory = dirname(binary);
  return ["etcd", "etcdctl"].every((name) => existsSync(join(directory, name))) ? directory : undefined;
}

/** The value that all of them share; undefined when they differ. */
const common = (values: readonly (string | undefined)[]): string | undefined =>
  new Set(values).size === 1 ? values[0] : undefined;

/** Write the member markers. The caller then writes the file: until it exists, the same command can be run again. */
export async function takeOver(
  session: Session,
  options: AdoptOptions,
  { adoption: { spec, text, members }, open }: Inspected,
  question: string,
): Promise<number> {
  const world = await open(spec);
  const view = viewOf(session);
  const interrupt = onInterrupt(session);
  try {
    const { plan, report } = await adoptMembers(spec, world, {
      command: session.command,
      file: text,
      version: members[0]?.version,
      listen: view.show,
      signal: interrupt.signal,
      consent: () => demandConsent(session, question, options),
    });
    view.end();
    if (report === undefined)
      session.warn(...planLines(plan, { ...session.layout, versionSource: "what the cluster runs" }));
    if (report?.outcome !== "done") return report?.outcome === "interrupted" ? exit.interrupted : exit.trouble;
  } finally {
    view.end();
    interrupt.release();
    await world.close();
  }
  return exit.done;
}
