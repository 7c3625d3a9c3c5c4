/** The edits that need hosts, or that nothing on one machine would show. They are made on the fake world. */
import { basename } from "node:path";
import { edit, type Edit } from "./edit.ts";

const pathsBelow = (root: string): Record<string, string> => ({
  data: `${root}/data`,
  wal: `${root}/wal`,
  "wal-dir": `${root}/log/wal`,
  certificates: `${root}/pki`,
  binaries: `${root}/releases`,
  unit: `/etc/systemd/system/${basename(root)}.service`,
  state: `${root}/state`,
  "links.etcd": `${root}/bin/etcd`,
  "links.etcdctl": `${root}/bin/etcdctl`,
  "links.cert": `${root}/ssl/etcd.pem`,
  "links.key": `${root}/ssl/etcd-key.pem`,
});

const service = { unit: "store", user: "store", group: "stores", "open-files": 100_000, "memory-max": "3GiB" };

const fourth = { name: "m3", address: "10.0.0.13" };

export const hostEdits: readonly Edit[] = [
  edit("cluster-name", { name: "other" }),
  edit("token", { "etcd.token": "another" }),
  edit("newer-patch", { "etcd.version": "3.5.35" }),
  edit("older-minor", { "etcd.version": "3.4.23" }),
  edit("local", { hosts: "local" }),
  edit("kubeadm", { hosts: "kubeadm" }),
  edit("metrics", { metrics: ["http://0.0.0.0:2381"] }, { own: "done" }),
  edit("other-name", { "members.2.name": "m9" }),
  edit("other-host", { "members.2.address": "10.0.0.19" }),
  edit("fourth-host", { "members.3": fourth, "allow-even": true }, { own: "done" }),
  edit("two-hosts", { "members.2": undefined, "allow-even": true }),
  ...Object.entries({ paths: "/srv/all", "members.1.paths": "/srv/one" }).flatMap(([parent, root]) => [
    ...Object.entries(pathsBelow(root)).map(([field, path]) =>
      edit(`${parent}.${field}`, { [`${parent}.${field}`]: path }),
    ),
    edit(`${parent}.ca-copy`, { [`${parent}.ca-copy`]: `${root}/ssl/ca.pem` }, { "given-ca": "done" }),
  ]),
  ...Object.entries(service).map(([field, value]) => edit(`service.${field}`, { [`service.${field}`]: value })),
  edit("other-grant", { "auth.roles.reader": ["read /other/*"] }, { users: "done" }),
  edit("remove-role", { "auth.roles.writer": undefined }, { users: "done" }),
  edit("password-variable", { "auth.users.app": { roles: ["reader"], password: { env: "APP" } } }, { users: "any" }),
  edit("password-file", { "auth.users.job": { roles: ["reader"], password: { file: "job.txt" } } }, { users: "done" }),
  edit("no-auth", { auth: undefined }, { users: "done" }),
];
