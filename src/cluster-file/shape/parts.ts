/** Parts of the schema that are used more than once, or are long. */
import * as z from "zod/mini";
import { choice, listOf, one, optional, several, text } from "./fields.ts";

export const releaseSources = ["given", "cache", "official", "distribution", "build"] as const;
export const portWays = ["direct", "tunnel"] as const;
export const becomeWays = ["none", "sudo", "sudo-password"] as const;

const setting = z.union([one("setting", ""), z.array(one("setting", ""))]);

export const etcdShape = z
  .strictObject({
    version: text(
      "version",
      "Exact, for example 3.5.30. Default: what the cluster runs, or else the newest that the rules allow.",
    ),
    settings: optional(
      z.record(z.string(), setting),
      "Further etcd flags, without dashes. Sizes and times may have units (8GiB, 100ms); lists get commas.",
    ),
    token: text("name", "--initial-cluster-token. Default: the cluster's name."),
    accept: z.optional(listOf("text", "Known hazards of upgrades that you accept, by quorate's names for them.")),
  })
  .check(z.describe("Version and settings of etcd."));

const host = text(
  "address",
  "As you would type it after `ssh`: a name of ~/.ssh/config or an address. Default: the member's address.",
);
const machine = text(
  "text",
  "What `hostname` prints on the member's host. A quorate that runs there needs no SSH for this member.",
);
const login = {
  use: choice(["on", "off"], "`off`: never run ssh; hosts other than this machine count as unreachable. Default: on."),
  user: text("name", "Login name. Default: what OpenSSH decides."),
  port: text("port", "TCP port of sshd. Default: what OpenSSH decides."),
  identity: text("path", "Private key file. Default: what OpenSSH decides, an agent included."),
  jump: text("name", "Jump host, as in `ssh -J`."),
  ports: choice(
    portWays,
    "How etcd's own ports are reached from here: as they are, or through the host's ssh. Default: tunnel with a jump host, else direct.",
  ),
  become: choice(
    becomeWays,
    "How to become root: log in as root, `sudo -n`, or sudo with a password. Default: none for root, else sudo.",
  ),
};

export const endpoint = (description: string) =>
  optional(
    z.strictObject({
      address: text("address", "What others dial, when it is not the member's address."),
      port: text("port", "TCP port, 1024 to 65535."),
      listen: z.optional(
        listOf(
          "url",
          "What etcd binds: IP addresses, or URLs with one. Default: the address; for a host name, every address.",
        ),
      ),
    }),
    description,
  );

export const ssh = (description: string) => optional(z.strictObject(login), description);

export const sshOfOne = (description: string) => optional(z.strictObject({ host, machine, ...login }), description);

export const paths = (description: string) =>
  optional(
    z.strictObject({
      data: text("path", "--data-dir. Default: /var/lib/etcd."),
      wal: text(
        "path",
        "Directory for the write-ahead log, for example on a separate disk; --wal-dir is `wal` in it. Default: inside the data directory.",
      ),
      "wal-dir": text(
        "path",
        "--wal-dir itself, for an existing cluster that has one; use this or `wal`, not both. etcd's user needs write access to the parent directory.",
      ),
      certificates: text(
        "path",
        "Certificates and keys. Default: /etc/etcd/ssl; with kubeadm, /etc/kubernetes/pki/etcd.",
      ),
      binaries: text("path", "One directory per release. Default: /opt/etcd."),
      unit: text(
        "path",
        "Unit file. Default: /etc/systemd/system/UNIT.service; with kubeadm, the manifest /etc/kubernetes/manifests/etcd.yaml.",
      ),
      state: text("path", "quorate's own records on the host. Default: /var/lib/quorate/NAME."),
      links: optional(
        z.strictObject({
          etcd: text("path", "Leads to etcd of the member's release."),
          etcdctl: text("path", "Leads to etcdctl of that release."),
          cert: text("path", "Leads to the member's server certificate, which is also valid for a client."),
          key: text("path", "Leads to its key, which only root and etcd's user may read."),
        }),
        "Symbolic links for people and scripts on the host. They never replace another file. Default: none.",
      ),
      "ca-copy": text(
        "path",
        "A file with the certificate of `tls.ca`, for other programs. Written if it is missing; never changed or removed. Default: none.",
      ),
    }),
    description,
  );

export const service = (description: string) =>
  optional(
    z.strictObject({
      unit: text("name", "systemd unit, without .service. Default: etcd."),
      user: text(
        "name",
        "User that etcd runs as; made when it does not exist. Default: etcd. With kubeadm, the owner of the data; default: root.",
      ),
      group: text("name", "Group. Default: as the user."),
      "open-files": text("count", "LimitNOFILE. Default: 65536."),
      "memory-max": text("size", "MemoryMax. Default: none."),
      environment: optional(
        z.record(z.string(), one("setting", "")),
        "Variables of etcd's process besides its own, such as GOMAXPROCS. A value with a `${NAME}` is kept secret.",
      ),
    }),
    description,
  );

export const release = (description: string) =>
  optional(
    z.strictObject({
      sources: optional(several(z.enum(releaseSources)), "Sources in the order they are tried."),
      from: text(
        "path",
        "A directory of binaries, a release archive, or a directory with several of these: the source `given`.",
      ),
      mirror: text("url", "Base URL laid out like the official release site."),
      suites: z.optional(listOf("name", "Distribution suites to look in besides the machine's own.")),
    }),
    description,
  );

export const consumers = (description: string) =>
  optional(
    z.strictObject({
      "flannel-prefix": text(
        "path",
        "FLANNEL_ETCD_PREFIX. Default: /kubernetes/network; a listed flannel keeps the one that it uses.",
      ),
      "cluster-cidr": text("cidr", "CLUSTER_CIDR, the pods' network. Default: 172.30.0.0/16."),
      "service-cidr": text("cidr", "SERVICE_CIDR. Default: 10.254.0.0/16."),
    }),
    description,
  );

/** The part of the schema about users and roles of etcd. */
const password = z.union([
  z.literal("prompt"),
  z.literal("generated"),
  z.strictObject({ env: one("name", "Environment variable that holds it when quorate runs.") }),
  z.strictObject({ file: one("path", "File whose first line is the password.") }),
]);
const user = z.strictObject({
  roles: z.optional(listOf("name", "Roles of this user.")),
  password: optional(password, "Where quorate finds the password; never the password itself."),
  certificate: text("flag", "The user logs in with a certificate whose CN is its name, without a password."),
});

export const authShape = z.strictObject({
  enabled: text("flag", "Whether authentication is enabled. Default: true."),
  exclusive: text("flag", "Remove users and roles that this file does not name. Default: false."),
  "accept-weak-roles": text(
    "flag",
    "Make limited users and keys also on a version of etcd whose roles do not hold. Default: false.",
  ),
  roles: optional(
    z.record(z.string(), several(one("text", ""), /,|\s(read|write|readwrite)\s/)),
    "What each role may do: lines of `read`, `write` or `readwrite` and `/one/key`, `/prefix/*`, `from .. before` or `*`.",
  ),
  users: optional(
    z.record(z.string(), user),
    "Users with their `roles`, and either `password: {env: NAME}`, `{file: PATH}`, `prompt` or `generated`, or `certificate: true`.",
  ),
});

/** The TLS part of the schema. */
const keyAlgorithms = ["ecdsa-p256", "ecdsa-p384", "rsa-2048", "rsa-3072", "rsa-4096", "ed25519"] as const;

const pair = z.strictObject({ cert: one("path", "Certificate in PEM."), key: one("path", "Its key in PEM.") });

export const tlsShape = z.strictObject({
  algorithm: choice(
    keyAlgorithms,
    "Kind and size of new keys. Members with other keys get new ones at their next renewal. Default: ecdsa-p256, and existing keys stay.",
  ),
  subject: optional(
    z.strictObject({
      C: text("text", "Country, two letters."),
      ST: text("text", "State."),
      L: text("text", "Locality."),
      O: text("text", "Organization."),
      OU: text("text", "Organizational unit."),
    }),
    "Fields of the distinguished name besides CN, as in a cfssl request.",
  ),
  sans: z.optional(listOf("address", "Further names and addresses for every server and peer certificate.")),
  validity: optional(
    z.strictObject({
      ca: text("duration", "Of the CA. Default: 10y."),
      leaf: text("duration", "Of every other certificate. Default: 365d."),
    }),
    "How long certificates are valid; whole days.",
  ),
  "renew-at": text(
    "share",
    "A certificate is due for renewal when less than this share of its time is left. Default: 0.33.",
  ),
  ca: optional(
    z.strictObject({
      cert: one("path", "CA certificate in PEM."),
      key: text("path", "Its key; not needed when all certificates are given."),
    }),
    "A given CA. Default: an own one, made at first use.",
  ),
  "peer-ca": optional(
    pair,
    "A second given CA, with its key, that alone signs and verifies the members' certificates among themselves. Default: `ca` does.",
  ),
  certificates: optional(
    z.union([pair, z.record(z.string(), pair)]),
    "Given certificates instead of issued ones: one shared pair, or a pair per member.",
  ),
  peers: choice(
    ["own", "any"],
    "Which certificates the peer port accepts: only those of members, recognized by their common name, or any of the CA. Default: own; with `certificates` and no `peer-name`, any.",
  ),
  clients: choice(
    ["certified", "any"],
    "Which clients may connect: those with a certificate of the CA (default), or any, also without one; for adopted clusters.",
  ),
  revocation: text(
    "flag",
    "Whether members check a CRL. Default: once `quorate certs revoke` has been used; true: from the start, so that the first revocation needs no restart.",
  ),
  "peer-name": text("text", "Common name of the members' certificates among themselves. Default: NAME-peer."),
  client: optional(pair, "A given client pair for quorate itself and for etcdctl."),
  keys: choice(
    ["operator", "host"],
    "Where keys are made: on the operator's machine (default), or on the host, which then needs openssl.",
  ),
});
