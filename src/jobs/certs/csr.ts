import { dirname, join, relative, resolve } from "node:path";
import { peerNameOf } from "../../adapters/pki/names.ts";
import { writeRequests, type CertificateRequest } from "../../adapters/pki/write-requests.ts";
import { invariant } from "../../base/errors/errors.ts";
import { parseSpecWithoutCertificates } from "../../cluster-file/load.ts";
import type { Spec, SuppliedPair } from "../../cluster-file/spec.ts";
import { demandNotKept } from "../../platforms/of-cluster.ts";
import { withExportErrors } from "../run/own-files.ts";
import { demandTls } from "../run/check-options.ts";
import type { Context } from "../connect/context.ts";

export interface RequestOptions {
  /** The directory is created if it does not exist. */
  readonly out: string;
}

export interface RequestedCertificates {
  readonly requests: readonly CertificateRequest[];
  /** The certificate of the root CA belongs at this absolute path. */
  readonly ca: string;
  /** These lines name the signed certificates in the cluster file. */
  readonly lines: readonly string[];
}

/** Write keys and certificate signing requests for the members and for quorate's client. No host is contacted. */
export async function requestCertificates(context: Context, { out }: RequestOptions): Promise<RequestedCertificates> {
  const { file, cwd, options } = context;
  const text = await context.readText();
  const spec =
    text === undefined ? await context.readSpec() : parseSpecWithoutCertificates(text, { file, cwd, env: options.env });
  demandNotKept(spec, "certificates");
  demandTls(spec, file);
  const { tls } = spec;
  invariant(tls !== undefined, `${spec.name} has TLS`);
  if (tls.keysOn === "host")
    options.warn?.("these keys are made on this machine; remove `tls.keys` when you name the certificates");
  const directory = resolve(cwd, out);
  const requests = await withExportErrors(() => writeRequests(spec, tls, directory, options.warn));
  const ca = join(directory, "ca.pem");
  return { requests, ca, lines: await linesFor(spec, ca, requests) };
}

async function linesFor(spec: Spec, ca: string, requests: readonly CertificateRequest[]): Promise<string[]> {
  const { stringify } = await import("yaml");
  const written = (path: string): string => {
    const near = relative(dirname(spec.file), path);
    return near.startsWith("..") ? path : `./${near}`;
  };
  const pair = ({ cert, key }: SuppliedPair): SuppliedPair => ({ cert: written(cert), key: written(key) });
  const client = requests.find(({ member }) => member === undefined);
  const tls = {
    ca: { cert: written(ca) },
    "peer-name": peerNameOf(spec),
    certificates: Object.fromEntries(
      requests.flatMap((one) => (one.member === undefined ? [] : [[one.member, pair(one)]])),
    ),
    client: client && pair(client),
  };
  return stringify({ tls }, { lineWidth: 0 }).trimEnd().split("\n");
}
