/** A member under quorate's unit on the host `a`, and a listed client on `n1` that has got its files. */
import { createLab } from "../../lab/lab.ts";
import { hostsNamed } from "../../lab/listed-clients.ts";
import { said } from "../../support/ended.ts";
import { quickMain } from "../bundle-release.ts";
import { takeFiles } from "../host-files.ts";
import { version } from "../workspace.ts";
import { validity, type Writer } from "./writer.ts";

const unit = "[Service]\nEnvironmentFile=/etc/flannel/etcd/flanneld.env\nExecStart=sleep infinity\n";
const paths =
  "etc/etcd etc/flannel opt/etcd var/lib/etcd var/lib/quorate etc/systemd/system/etcd.service* etc/systemd/system/flanneld.service*";

export async function delivered(writer: Writer): Promise<void> {
  const lab = await createLab({ hosts: hostsNamed("a", "n1") });
  async function up(): Promise<void> {
    console.log("  quorate up --yes");
    const options = { cwd: writer.folder, env: writer.env, timeout: 300_000 };
    const ended = await lab.run([process.execPath, quickMain(writer.release.folder), "up", "--yes"], options);
    if (ended.code !== 0) throw new Error(`the release failed: ${said(ended)}`);
  }
  const access = writer.isFrom("3c503d9") ? ", accept-full-access: true" : "";
  const file = `name: lab
etcd: { version: ${version} }
members:
  a: ${lab.host("a").address}
ssh: { user: root }
release: { sources: [given], from: ${writer.at(`etcd/${version}`)} }
allow-single: true
tls: { ${validity} }
`;
  try {
    writer.write("cluster.yaml", `${file}clients: { flannel: { hosts: [n1], unit: flanneld${access} } }\n`);
    await up();
    await lab.host("n1").must("cat >/etc/systemd/system/flanneld.service", { input: unit });
    await lab.host("n1").must("systemctl daemon-reload && systemctl start flanneld && sleep 3");
    // For the same reason as in `markWithKeys`.
    const { ca, cert, key } = writer.login(".quorate/lab");
    const target = [
      `--endpoints=https://${lab.host("a").address}:2379`,
      `--cacert=${ca}`,
      `--cert=${cert}`,
      `--key=${key}`,
    ];
    const put = await lab.run([writer.at(`etcd/${version}/etcdctl`), ...target, "put", "/kept", "always"]);
    if (put.code !== 0) throw new Error(`etcdctl failed: ${said(put)}`);
    await lab.host("a").must("rm /var/lib/quorate/lab/member.json");
    // This run records what the running client uses.
    await up();
    for (const host of lab.hosts) await takeFiles(host, "/", paths, writer);
    writer.keep("delivered");
  } finally {
    await lab.destroy();
  }
}
