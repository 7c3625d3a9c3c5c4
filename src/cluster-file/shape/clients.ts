/** The shape of `clients`. */
import * as z from "zod/mini";
import { listOf, optional, text } from "./fields.ts";
import { ssh } from "./parts.ts";

const fieldsWith = (directory: string, user: string) => ({
  hosts: listOf("name", "Its hosts, as you would type them after `ssh`."),
  ssh: ssh("How they are reached, where it differs from `ssh` above."),
  "host-dir": text("path", `Where its files go. Default: ${directory}.`),
  "etcd-user": text("name", `The CN of its certificate. Default: ${user}.`),
});

const ofApiServer = fieldsWith("/etc/kubernetes/etcd", "kube-apiserver-etcd-client");

export const clientsShape = z.strictObject({
  kubeadm: optional(z.strictObject(ofApiServer), "Control planes of kubeadm with an external etcd."),
  "kube-apiserver": optional(
    z.strictObject({ ...ofApiServer, unit: text("name", "Default: kube-apiserver.") }),
    "API servers in systemd units.",
  ),
  flannel: optional(
    z.strictObject({
      ...fieldsWith("/etc/flannel/etcd", "flannel"),
      unit: text("name", "Default: flanneld."),
      "accept-full-access": text(
        "flag",
        "Deliver its key although authentication is off, so that each of its hosts can read and write all keys. Default: false.",
      ),
    }),
    "flanneld in systemd units.",
  ),
});
