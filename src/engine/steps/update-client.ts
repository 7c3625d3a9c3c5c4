import { namesText } from "../../base/errors/advice.ts";
import { digestOf } from "../../base/files/digest.ts";
import type { ClientPaths } from "../../cluster-file/clients/listed-client.ts";
import {
  noCa,
  noCredentials,
  withClient,
  type ClientUse,
  type DeliveredFiles,
} from "../observe/clients/client-facts.ts";
import { apiServerValues, type EtcdFlags } from "../observe/clients/etcd-flags.ts";
import type { Facts } from "../observe/facts.ts";
import { deliverToClient } from "./deliver-to-client.ts";
import type { ClientStepBase, StepKind, TextEdit } from "./step.ts";

/** Deliver the export to a listed client, point its manifest at it, and restart the client where it must. */
export interface UpdateClient extends ClientStepBase<"update-client"> {
  readonly paths: ClientPaths;
  /** The new file of settings. */
  readonly settings?: { readonly text: string; readonly endpoints: readonly string[] } | undefined;
  /** The client gets the CAs that quorate trusts by then. */
  readonly writesCas: boolean;
  /** The client gets a certificate for this user, from the CA that signs by then. */
  readonly user?: string | undefined;
  /** That certificate is for the key which the client has, since sudo would record a new one. */
  readonly keepsKey?: true | undefined;
  /** The change for its next start. A manifest may have secrets, so the plan has only these flags of it. */
  readonly flags?: { readonly from: EtcdFlags | undefined; readonly to: EtcdFlags } | undefined;
  readonly editsManifest: boolean;
  /** flannel changes to this prefix. */
  readonly prefix?: string;
  /** Its host must be able to connect to these endpoints, since its readiness shows only that one of them works. */
  readonly probes: readonly string[];
}

export const updateClient: StepKind<UpdateClient> = {
  kind: "update-client",
  risk: "none",
  sign: () => "~",
  actsOn: "client",
  timeoutMs: 15_000,
  title: (step) => `update ${partsOf(step)}`,
  edits: flagEdits,
  effect: (step, now) => withUpdate(step, now, false),
  run: (step, context) => deliverToClient(step, context, []),
};

export function partsOf({ settings, writesCas, user, editsManifest, paths }: ClientUpdate): string {
  const files = [settings && "settings", writesCas ? "trusted CAs" : undefined, user && "certificate"];
  const written = files.filter((part) => part !== undefined);
  const parts = written.length === 0 ? [] : [`its ${namesText(written)} in ${paths.directory}`];
  return [...parts, ...(editsManifest ? ["its manifest"] : [])].join(", and ");
}

export type ClientUpdate = Omit<UpdateClient, "kind">;

export function flagEdits({ flags, editsManifest, paths }: ClientUpdate): TextEdit[] {
  if (flags?.from === undefined) return [];
  const textOf = (some: EtcdFlags): string =>
    (editsManifest ? [...apiServerValues(some)].map(([flag, value]) => `--${flag}=${value}`) : some.endpoints)
      .map((line) => `  ${line}\n`)
      .join("");
  const path = editsManifest ? "kube-apiserver.yaml" : paths.settings;
  return [{ path, before: textOf(flags.from), after: textOf(flags.to) }];
}

export function withUpdate(step: ClientUpdate, now: Facts, restarts: boolean): Facts {
  const own = now.clients?.[step.member];
  if (own === undefined) return now;
  const { settings, writesCas, user, paths } = step;
  const files: DeliveredFiles = {
    ...own.files,
    ...(settings !== undefined && { settings: { digest: digestOf(settings.text), endpoints: settings.endpoints } }),
    ...(writesCas && { cas: now.trusted }),
    ...(user !== undefined && { certificate: { issuer: now.signing ?? "", user, names: [], state: "fit" } }),
  };
  const flags = step.flags?.to ?? own.flags;
  const loads = flags !== undefined && (restarts || own.state !== "started");
  const uses: ClientUse = {
    ...own.uses,
    ...(loads && { endpoints: flags.endpoints.filter((url) => !own.balancers.includes(url)) }),
    ...(loads && flags.ca === paths.ca && { cas: files.cas ?? noCa }),
    ...(flags?.cert === paths.cert && { certificate: files.certificate ?? noCredentials }),
  };
  const network = own.network && { ...own.network, prefix: step.prefix ?? own.network.prefix };
  return withClient(now, step.member, {
    files,
    flags,
    uses,
    network,
    ...(restarts && { isStale: false, isReady: true }),
  });
}
