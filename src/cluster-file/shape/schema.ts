/** The shape of cluster.yaml. Source of the types, of the JSON Schema for editors and of the reference page. */
import * as z from "zod/mini";
import {
  authShape,
  consumers,
  endpoint,
  etcdShape,
  paths,
  release,
  service,
  ssh,
  sshOfOne,
  tlsShape,
} from "./parts.ts";
import { drillShape } from "./drill.ts";
import { backupShape } from "./backup.ts";
import { healDescription, healFields, healMode } from "../heal.ts";
import { maintenanceShape } from "../maintenance.ts";
import { listOf, one, optional, text } from "./fields.ts";
import { clientsShape } from "./clients.ts";

const member = {
  address: text(
    "address",
    "IP address or host name that the other members and the clients dial. Needed unless `hosts: local`.",
  ),
  zone: text("name", "Its rack or availability zone. Healing chooses a spare that keeps the zones apart."),
  client: endpoint("Where clients reach this member. Default: the member's address, port 2379."),
  peer: endpoint("Where other members reach this member. Default: the member's address, port 2380."),
  metrics: z.optional(listOf("url", "Metrics listeners of this member, in place of `metrics` below.")),
  ssh: sshOfOne("How this member's host is reached, where it differs from `ssh` above."),
  paths: paths("Directories of this member, where they differ from `paths` above."),
};
const named = z.strictObject({ name: one("name", "The member's name: etcd's --name."), ...member });
const short = z.record(z.string(), z.union([one("address", "Address alone."), z.strictObject(member)]));

const healShape = z.strictObject({
  ...healFields,
  spares: optional(z.union([z.array(named), short]), "Hosts that may replace a dead one, written like `members`."),
});

const tlsWords = ["on", "off", "true"] as const;
const tlsSpellings: readonly string[] = [...tlsWords, "On", "Off", "True", "ON", "OFF", "TRUE"];
const tlsSwitch = z.pipe(
  z.string().check(
    z.overwrite((written) => (tlsSpellings.includes(written) ? written.toLowerCase() : written)),
    z.meta({ type: ["string", "boolean"], enum: [...tlsSpellings, true] }),
  ),
  z.enum(tlsWords),
);

export const clusterFileSchema = z
  .strictObject({
    name: one("name", "Name of the cluster. Letters, digits, dots and dashes, at most 50."),
    etcd: z.optional(etcdShape),
    members: z
      .union([z.array(named), short])
      .check(z.describe("The members: a list, or the short form `name: address`. Three or five of them.")),
    hosts: optional(
      z.enum(["ssh", "local", "kubeadm"]),
      "`ssh`: Linux hosts with systemd (default). `local`: processes on this machine. `kubeadm`: the static pods of nodes that kubeadm has set up, reached by SSH.",
    ),
    ssh: ssh("How the hosts are reached, through the operator's own OpenSSH and its configuration."),
    tls: optional(
      z.union([tlsSwitch, tlsShape]),
      "Mutual TLS: `on` (default), `off` for plaintext, or a mapping with details.",
    ),
    auth: optional(
      authShape,
      "Users and roles of etcd, beside root, which is quorate itself. Default: quorate leaves them alone.",
    ),
    metrics: z.optional(
      listOf(
        "url",
        "Where members serve /metrics and /health besides the client port, for example `http://0.0.0.0:2381`; `https` asks for a client certificate. Default: nowhere.",
      ),
    ),
    backup: optional(backupShape, "Where backups go, how often, how they are protected, and how long they are kept."),
    paths: paths("Directories on the hosts."),
    service: service("How etcd is run."),
    release: release("Where etcd's binaries come from."),
    drill: optional(drillShape, "Drills that `quorate serve` starts without asking. Default: none."),
    clients: optional(clientsShape, "Programs whose endpoints and certificates `quorate up` keeps current."),
    consumers: consumers("Values for `quorate export env` that etcd itself does not need."),
    maintenance: optional(maintenanceShape, "What `quorate serve` may do by itself, and when."),
    heal: optional(z.union([healMode(), healShape]), healDescription),
    state: text("path", "The operator's own records: CA, journals. Default: `.quorate/NAME` beside this file."),
    "allow-even": text(
      "flag",
      "Accept an even number of members, which tolerates no more failures than one member fewer.",
    ),
    "accept-logged-input": text("flag", "Send keys and data also to hosts where sudo records its input (`log_input`)."),
    "allow-single": text("flag", "Accept a single member, which tolerates no failure at all."),
  })
  .check(z.meta({ title: "quorate cluster file" }));

/** The file with every value as text, and in its usual spelling. */
export type ClusterFile = z.output<typeof clusterFileSchema>;
