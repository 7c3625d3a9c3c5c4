/** Connection → the text of a connection file. */
import type { Connection } from "../connection.ts";
import { emitEntry, type Emittable } from "../write.ts";
import { timeoutFields } from "./shape.ts";

const head = "# A cluster that quorate reaches as a client. Every field: docs/connect.md";

const suggestion = `# For \`quorate serve\` and \`quorate backup schedule\`:
# backup:
#   to: [/var/backups/etcd]
#   every: 1h
#   keep: { last: 24, daily: 7 }`;

/** @param passwordFile absolute path; the password itself is never written */
export function writeConnection(
  { name, members, sought, login, timeouts, metricsUrls }: Connection,
  passwordFile?: string,
): string {
  const times = Object.entries(timeoutFields).map(([key, field]) => {
    const milliseconds = timeouts?.[key as keyof typeof timeoutFields];
    return [field, milliseconds === undefined ? undefined : `${milliseconds / 1000}s`];
  });
  const fields: Record<string, Emittable> = {
    name: sought === undefined ? name : sought.name,
    endpoints: sought === undefined ? members.map(({ client }) => client.url) : undefined,
    kube: sought?.kube,
    context: sought?.context,
    kubeconfig: sought?.kubeconfig,
    container: sought?.container,
    "helper-image": sought?.helperImage,
    "listen-metrics-urls": metricsUrls?.join(","),
    cacert: login?.ca,
    cert: login?.cert,
    key: login?.key,
    "server-name": login?.serverName,
    "insecure-skip-tls-verify": login?.insecureSkipTlsVerify === true ? "true" : undefined,
    user: login?.user?.name,
    "password-file": login?.user && passwordFile,
    ...Object.fromEntries(times),
  };
  const lines = Object.entries(fields).flatMap(([key, value]) => emitEntry(key, value, 0));
  return `${[head, ...lines, "", suggestion].join("\n")}\n`;
}
