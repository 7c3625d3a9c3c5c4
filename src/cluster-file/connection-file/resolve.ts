/** A connection file of the right shape → the connection. */
import type { BackupSpec } from "../backup-spec.ts";
import { connectionTo, defaultName, loginOf } from "../connection-to.ts";
import type { Connection } from "../connection.ts";
import { operatorPath, type FileContext } from "../file-context.ts";
import { resolveHeal } from "../heal.ts";
import { parseDuration } from "../quantities.ts";
import type { ReleaseSpec } from "../release-spec.ts";
import { resolveBackup } from "../resolve/backup.ts";
import { resolveRelease } from "../resolve/resolve.ts";
import { passwordIn } from "./password.ts";
import { timeoutFields, type ConnectionFile } from "./shape.ts";

/** The parts that a cluster file has too. */
export interface Sections {
  readonly records: string;
  readonly backup: BackupSpec | undefined;
  readonly release: ReleaseSpec;
}

/** Never fails: invalid values are kept for the rules to report. Without `backup.to`, the store chooses the vault. */
export function sectionsOf(file: ConnectionFile, context: FileContext): Sections {
  const records = operatorPath(context, file.state ?? `.quorate/${file.name ?? defaultName}`);
  return {
    records,
    backup: file.backup && resolveBackup({ ...file.backup, to: file.backup.to ?? [] }, records, context),
    release: resolveRelease(file.release, context),
  };
}

/** Each endpoint, with the index of its entry in the file. */
export const endpointTexts = ({ endpoints = [] }: ConnectionFile): { text: string; index: number }[] =>
  endpoints.flatMap((entry, index) => entry.split(",").map((text) => ({ text, index })));

/** For a file that the rules accept. */
export function resolveConnection(file: ConnectionFile, context: FileContext): Connection {
  const absolute = (path: string | undefined): string | undefined => path && operatorPath(context, path);
  const passwordFile = absolute(file["password-file"]);
  const timeouts = Object.entries(timeoutFields).map(([key, field]) => [key, parseDuration(file[field] ?? "")]);
  const options = {
    name: file.name,
    metricsUrls: file["listen-metrics-urls"]?.split(","),
    ca: absolute(file.cacert),
    cert: absolute(file.cert),
    key: absolute(file.key),
    serverName: file["server-name"],
    insecureSkipTlsVerify: file["insecure-skip-tls-verify"] === "true",
    user: file.user && passwordFile ? { name: file.user, password: passwordIn(passwordFile) } : undefined,
    timeouts: Object.fromEntries(timeouts),
  };
  const { name, kube, container, context: kubeContext, "helper-image": helperImage } = file;
  const connection: Connection =
    file.endpoints === undefined
      ? {
          name: name ?? defaultName,
          members: [],
          login: loginOf(options),
          timeouts: options.timeouts,
          sought: { name, kube, container, context: kubeContext, kubeconfig: absolute(file.kubeconfig), helperImage },
        }
      : connectionTo({ ...options, endpoints: endpointTexts(file).map(({ text }) => text) });
  return {
    ...connection,
    ...(name !== undefined && file.endpoints !== undefined && { isNamed: true }),
    ...sectionsOf(file, context),
    ...(file.heal !== undefined && { heal: resolveHeal(file.heal) }),
    file: context.file,
  };
}
