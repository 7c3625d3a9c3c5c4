/** Make the text of a new cluster file from flags, the tutorial's environment and cfssl's files. */
import { resolve } from "node:path";
import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import type { Draft, DraftTls } from "../../cluster-file/draft.ts";
import { writtenPath, type ReadOptions } from "../../cluster-file/file-context.ts";
import { draftFrom, type InitFlags } from "../../cluster-file/init.ts";
import { layouts, layoutUsers, type LayoutName } from "../../cluster-file/layouts.ts";
import { readSpec, type Reading } from "../../cluster-file/load.ts";
import { formatDays } from "../../cluster-file/quantities.ts";
import { resolveConsumers } from "../../cluster-file/resolve/resolve.ts";
import type { SuppliedPair } from "../../cluster-file/spec.ts";
import { readNamedText } from "../../cluster-file/text/named-file.ts";
import { writeSpec } from "../../cluster-file/write.ts";
import { atInput } from "./init-problems.ts";

/** Paths are relative to the folder `cwd`. */
export interface InitRequest extends InitFlags, CaFiles {
  /** Paths and unit name on the hosts. Needs `caCert` and `caKey`. */
  readonly layout?: LayoutName | undefined;
  /** An environment.sh with NODE_IPS, ETCD_NODES and the like. */
  readonly environment?: string;
  readonly caCsr?: string;
  readonly etcdCsr?: string;
  readonly caConfig?: string;
  /** Name of a profile in `caConfig`. */
  readonly profile?: string;
  /** A directory or an archive with etcd, which becomes `release.from`. */
  readonly releaseFrom?: string | undefined;
  /** false: every certificate of the CA has full access. Default: authentication is on wherever TLS is. */
  readonly auth?: boolean | undefined;
  readonly allowSingle?: boolean;
  readonly allowEven?: boolean;
}

/**
 * Write no file, and return only a text that can be loaded.
 * @throws QuorateError E_USAGE when no members are named, E_NO_FILE, or a problem of the CA; QuorateErrors with every problem of the files
 */
export async function init(request: InitRequest, options: ReadOptions): Promise<Reading & { readonly text: string }> {
  const { cwd = process.cwd(), env = process.env } = options;
  const { environment, releaseFrom, allowSingle, allowEven } = request;
  const first = await draftFrom({
    flags: request,
    environment: env,
    ...(environment !== undefined && {
      environmentFile: { file: environment, text: readNamedText(cwd, environment, "E_ENVIRONMENT") },
    }),
  });
  demandCompatible(request, first);
  const ca = await caOf(request, cwd, options.file);
  const ofCfssl = first.tls === "off" ? undefined : await cfsslOf(cwd, request, first);
  const tls = ca === undefined ? ofCfssl : { ...ofCfssl, ca };
  const layout = request.layout && layouts[request.layout];
  const draft: Draft = {
    ...first,
    ...(layout !== undefined && { ...layout, paths: { ...layout.paths, ...first.paths } }),
    ...(tls !== undefined && { tls }),
    ...(first.tls !== "off" && { auth: authOf(request, first) }),
    ...(releaseFrom !== undefined && { release: { from: writtenPath(releaseFrom, cwd, options.file) } }),
    ...(allowSingle === true && { "allow-single": "true" }),
    ...(allowEven === true && { "allow-even": "true" }),
  };
  const text = writeSpec(draft);
  try {
    return { text, ...readSpec(text, options) };
  } catch (error) {
    if (!(error instanceof QuorateErrors)) throw error;
    throw new QuorateErrors(error.problems.map((problem) => atInput(problem, request, draft)));
  }
}

function authOf({ auth = true, layout }: InitRequest, { consumers }: Draft): NonNullable<Draft["auth"]> {
  return { enabled: String(auth), ...(layout && layoutUsers[layout](resolveConsumers(consumers))) };
}

function demandCompatible({ layout, caCert, caKey, tls, releaseFrom }: InitRequest, draft: Draft): void {
  const usage = (where: string, message: string, next: string): QuorateError =>
    new QuorateError("E_USAGE", message, { where, next });
  // An unset variable in a script gives this, and it would mean the current directory.
  if (releaseFrom === "")
    throw usage("--release-from", "the path is empty", "name a directory or an archive with etcd, or leave it out");
  const caFlag = caCert !== undefined ? "--ca-cert" : caKey !== undefined ? "--ca-key" : undefined;
  if (layout !== undefined && !Object.hasOwn(layouts, layout))
    throw usage("--layout", `there is no layout ${layout}`, `name one of: ${Object.keys(layouts).join(", ")}`);
  if (layout !== undefined && draft.hosts === "local")
    throw usage("--layout", "--layout is for Linux hosts, not for --hosts local", "leave one of them out");
  const needsTls = layout === undefined ? caFlag : "--layout";
  if (needsTls !== undefined && draft.tls === "off")
    throw tls === "off"
      ? usage(needsTls, `${needsTls} needs TLS, and --no-tls turns it off`, "leave one of them out")
      : usage(needsTls, `${needsTls} needs TLS, and the variables have http:// URLs`, "write https:// in them");
  if (layout !== undefined && caFlag === undefined)
    throw usage(
      "--layout",
      `--layout ${layout} needs the CA that etcd shares with Kubernetes`,
      "add --ca-cert FILE --ca-key FILE; cfssl calls them ca.pem and ca-key.pem",
    );
}

/** The members' own addresses are removed from the extra names in cfssl's files. */
async function cfsslOf(
  cwd: string,
  { caCsr, etcdCsr, caConfig, profile }: InitRequest,
  { members }: Draft,
): Promise<DraftTls | undefined> {
  if (caCsr === undefined && etcdCsr === undefined && caConfig === undefined) return undefined;
  const { fromCfssl } = await import("../../adapters/pki/cfssl.ts");
  const named = (path: string | undefined): { path: string; text: string } | undefined =>
    path === undefined ? undefined : { path, text: readNamedText(cwd, path, "E_CFSSL") };
  const files = { caCsr: named(caCsr), etcdCsr: named(etcdCsr), caConfig: named(caConfig), profile };
  const memberAddresses = Array.isArray(members) ? members.flatMap(({ address }) => address ?? []) : [];
  const { tls, problems } = fromCfssl({ ...files, memberAddresses });
  if (problems.length > 0) throw new QuorateErrors(problems);
  return {
    algorithm: tls.algorithm,
    subject: tls.subject,
    sans: tls.sans && [...tls.sans],
    validity: { ca: days(tls.caDays), leaf: days(tls.leafDays) },
  };
}

const days = (value: number | undefined): string | undefined => (value === undefined ? undefined : formatDays(value));

interface CaFiles {
  /** The certificate of the CA that is to sign for the cluster, in PEM. Needs `caKey`. */
  readonly caCert?: string | undefined;
  /** Its key. It stays where it is, and goes to no host. */
  readonly caKey?: string | undefined;
}

/**
 * `--ca-cert` and `--ca-key` of `init`: checks the two files, and names them as the cluster file must.
 * @param file the cluster file, to which its paths are relative
 * @returns undefined when neither file is named
 * @throws QuorateError E_USAGE when only one is; the first problem of the files, such as E_KEY_MISMATCH
 */
async function caOf({ caCert, caKey }: CaFiles, cwd: string, file: string): Promise<SuppliedPair | undefined> {
  if (caCert === undefined && caKey === undefined) return undefined;
  if (caCert === undefined || caKey === undefined) {
    const [given, missing] = caKey === undefined ? ["--ca-cert", "--ca-key"] : ["--ca-key", "--ca-cert"];
    throw new QuorateError("E_USAGE", `${given} needs ${missing}: quorate signs the members' certificates with both`, {
      where: given,
      next: `add ${missing} FILE; cfssl calls the two files ca.pem and ca-key.pem`,
    });
  }
  const { demandSigningCa } = await import("../../adapters/pki/signing-ca.ts");
  await demandSigningCa({ cert: resolve(cwd, caCert), key: resolve(cwd, caKey) }, Date.now());
  return { cert: writtenPath(caCert, cwd, file), key: writtenPath(caKey, cwd, file) };
}
