/** Set-ups whose unit runs etcd's program on the host. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ForeignHost } from "../../adopt/foreign-world.ts";
import * as layouts from "../../adopt/layouts.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { buildByTutorial, type TutorialFiles } from "../by-hand.ts";
import { buildByLayout } from "../by-layout.ts";
import { must } from "../execute.ts";
import { tutorialHosts } from "../lab.ts";
import { addFlag, addVariable, quotaBytes, unit, type SetUp } from "./set-up.ts";

export const numbered: readonly string[] = ["etcd1", "etcd2", "etcd3"];

export const textsOf = ({ ca, cert, key }: TutorialFiles): layouts.Certificates => ({
  ca: readFileSync(ca, "utf8"),
  cert: readFileSync(cert, "utf8"),
  key: readFileSync(key, "utf8"),
});

function changed(hosts: readonly ForeignHost[], path: string, change: (text: string) => string): ForeignHost[] {
  return hosts.map((host) => ({ ...host, files: { ...host.files, [path]: change(host.files[path] ?? "") } }));
}

/** The files of each host, with a small quota. */
export const kubesprayHosts = (certificates: layouts.Certificates): ForeignHost[] =>
  changed(
    layouts.kubespray(certificates),
    "/etc/etcd.env",
    (text) => `${text}ETCD_QUOTA_BACKEND_BYTES=${quotaBytes}\n`,
  );

export const tutorial: SetUp = {
  version: "3.5.30",
  tls: true,
  members: tutorialHosts.map(({ name }) => name),
  dataDirectory: "/var/lib/etcd",
  files: ["/root/local"],
  supervisor: unit("etcd"),
  edit: addFlag("/etc/systemd/system/etcd.service"),
  async build(lab, certificatesOf) {
    await buildByTutorial(lab, certificatesOf, this.version, `--quota-backend-bytes=${quotaBytes} `);
  },
};

export const kubespray: SetUp = {
  version: "3.5.30",
  tls: true,
  members: numbered,
  dataDirectory: "/var/lib/etcd",
  files: ["/usr/local/bin"],
  supervisor: unit("etcd"),
  edit: addVariable("/etc/etcd.env"),
  async build(lab, certificatesOf) {
    const asEtcd = (text: string): string => text.replace("User=root", "User=etcd");
    await buildByLayout(lab, {
      hosts: (certificates) => changed(kubesprayHosts(certificates), "/etc/systemd/system/etcd.service", asEtcd),
      certificates: async (host) => textsOf(certificatesOf(host)),
      version: this.version,
    });
    const programs = ["etcdctl", "etcdutl"].map((name) => join(etcdFolder(this.version), name));
    for (const host of lab.hosts) {
      await must(["cp", ...programs, join(host.root, "usr/local/bin")]);
      await host.must("chown -R etcd /etc/ssl/etcd && chmod -R go= /etc/ssl/etcd");
    }
  },
};

/** Only the package of the server, in the version of Debian 12. */
export const debian: SetUp = {
  version: "3.4.23",
  tls: false,
  members: numbered,
  dataDirectory: "/var/lib/etcd/default",
  files: ["/usr/bin/etcd", "/lib/systemd/system/etcd.service"],
  supervisor: unit("etcd"),
  edit: addVariable("/etc/default/etcd"),
  async build(lab) {
    const withQuota = (text: string): string => text.replace(/(?<=ETCD_QUOTA_BACKEND_BYTES=)"\d+"/, `"${quotaBytes}"`);
    await buildByLayout(lab, {
      hosts: (certificates) => changed(layouts.debian(certificates), "/etc/default/etcd", withQuota),
      certificates: async () => ({ ca: "", cert: "", key: "" }),
      version: this.version,
    });
  },
};

/** etcd's guide says that the bootstrap flags may be removed after the first start. */
export const withoutBootstrapFlags: SetUp = {
  ...kubespray,
  async build(lab, certificatesOf) {
    await kubespray.build(lab, certificatesOf);
    const edit = "sed -i '/^ETCD_INITIAL_/d' /etc/etcd.env && systemctl restart etcd";
    for (const host of lab.hosts) await host.must(`systemctl start etcd && ${edit}`);
  },
};
