/** The shape of a connection file: a cluster that quorate reaches as a client, without its hosts. */
import * as z from "zod/mini";
import { healDescription, healFields, healMode } from "../heal.ts";
import { backupShape } from "../shape/backup.ts";
import { one, optional, several, text } from "../shape/fields.ts";
import { release } from "../shape/parts.ts";

export const connectionFileSchema = z.strictObject({
  name: text("name", "Name of the cluster in messages, backups and metrics. Default: etcd."),
  // A single value may be a list with commas, as ETCDCTL_ENDPOINTS is.
  endpoints: z.optional(several(one("text", "As etcdctl's --endpoints."), /\n/)),
  kube: optional(
    z.string().check(z.regex(/^[a-z\d][a-z\d.-]*(\/[a-z\d][a-z\d.-]*)?$/, "NAMESPACE or NAMESPACE/NAME")),
    "As --kube, in place of `endpoints`.",
  ),
  context: text("text", "kubectl's context, with `kube`."),
  kubeconfig: text("path", "kubectl's file, with `kube`."),
  container: optional(
    several(z.string().check(z.regex(/^([^/\s]+\/)?\w[\w.-]*$/, "NAME or HOST/NAME"))),
    "As --container, in place of `endpoints`.",
  ),
  "helper-image": text("name", "As --helper-image."),
  "listen-metrics-urls": text("text", "As etcd's flag, where the client ports serve no metrics."),
  cacert: text("path", "CA certificates that verify the servers. Default: those of the system."),
  cert: text("path", "The client certificate."),
  key: text("path", "Its key."),
  "server-name": text("name", "The name that the servers' certificates must have. Default: the endpoint's host."),
  "insecure-skip-tls-verify": text("flag", "Accept any certificate of a server. Default: false."),
  user: text("text", "A user of etcd."),
  "password-file": text("path", "A file with that user's password in its first line."),
  "dial-timeout": text("duration", "Time to connect."),
  "command-timeout": text("duration", "Time for a short request."),
  "keepalive-time": text("duration", "Silence after which a connection is probed."),
  "keepalive-timeout": text("duration", "Time for the answer to that probe."),
  backup: optional(z.omit(backupShape, { "ca-key": true, "control-plane": true }), "As in a cluster file."),
  release: release("Where the etcd for test restores comes from."),
  heal: optional(z.union([healMode(), z.strictObject(healFields)]), healDescription),
  state: text("path", "The operator's own records. Default: `.quorate/NAME` beside this file."),
});

export type ConnectionFile = z.output<typeof connectionFileSchema>;

/** The names of the timeouts are those of etcdctl's flags. */
export const timeoutFields = {
  dialMs: "dial-timeout",
  commandMs: "command-timeout",
  keepaliveMs: "keepalive-time",
  keepaliveAnswerMs: "keepalive-timeout",
} as const;
