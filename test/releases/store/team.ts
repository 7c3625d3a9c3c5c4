/** Clusters that several operators share. The members' files lie outside of every operator's records. */
import { cpSync } from "node:fs";
import { clientPort, peerPort, version } from "../workspace.ts";
import { writeIdentity } from "./one-member.ts";
import { validity, type Writer } from "./writer.ts";

function fileOf(writer: Writer, count: number, more = ""): string {
  const members = Array.from({ length: count }, (_, at) => {
    const paths = ["data", "certificates", "binaries", "unit", "state"].map(
      (name) => `${name}: ${writer.at(`host-${at}/${name}`)}`,
    );
    const ports = `client: { port: ${clientPort(at)} }, peer: { port: ${peerPort(at)} }`;
    return `  m${at}: { ${ports}, paths: { ${paths.join(", ")} } }`;
  });
  return [
    "name: team\nhosts: local\nallow-single: true",
    `etcd: { version: ${version}, settings: {} }`,
    `members:\n${members.join("\n")}`,
    `release: { sources: [given], from: ${writer.at(`etcd/${version}`)} }`,
    `tls: { revocation: true, ${validity} }`,
    `${more}\n`,
  ].join("\n");
}

/** Shared records, a personal export, the applied file, and an encrypted snapshot with the path of its key. */
export async function team(writer: Writer): Promise<void> {
  await writer.begin([version, "3.5.35", "3.6.16"]);
  const recipient = await writeIdentity(writer, "identity");
  const encrypt = `backup: { encrypt: { recipients: ${recipient}, identity: ${writer.at("identity")} } }`;
  writer.write("cluster.yaml", fileOf(writer, 1, encrypt));
  await writer.must("up", "--yes");
  await writer.markWithKeys("host-0/state", writer.target(1, ".quorate/team"));
  await writer.must("state", "export", "bob.age", "--recipient", recipient, "--for", "bob", "--with-ca-key");
  await writer.must("certs", "issue", "app", "--out", "app");
  writer.edit("cluster.yaml", (file) => file.replace("settings: {}", "settings: { snapshot-count: 5000 }"));
  await writer.must("up", "--yes", "--accept-downtime");
  writer.keep("file-changed");

  await writer.etcdctlAt(writer.target(1, ".quorate/team"), "put", "saved", "before the upgrade");
  writer.edit("cluster.yaml", (file) => file.replace(writer.at(`etcd/${version}`), writer.at("etcd")));
  await writer.must("upgrade", "--to", "3.6.16", "--yes", "--accept-downtime");
  await writer.must("state", "export", "state.age", "--recipient", recipient);
  writer.keep("upgraded");
}

/** Two copies of the records, in `first` and `second`, each of which has issued and revoked certificates. */
export async function parted(writer: Writer): Promise<void> {
  const file = (operator: string) => ["--file", `${operator}/cluster.yaml`];
  const issue = (operator: string, name: string) =>
    writer.must("certs", "issue", name, "--out", writer.at(`issued/${name}`), ...file(operator));
  writer.write("first/cluster.yaml", fileOf(writer, 3));
  await writer.must("up", "--yes", ...file("first"));
  cpSync(writer.at("first"), writer.at("second"), { recursive: true, verbatimSymlinks: true });
  for (const name of ["one", "two"]) await issue("first", name);
  await writer.must("certs", "revoke", "one", "--yes", ...file("first"));
  for (const name of ["three", "four"]) await issue("second", name);
  // The members' CRL is not of these records, so 0.4.0 stores this revocation and cannot put it in force.
  const { code } = await writer.quorate("certs", "revoke", "three", "--yes", ...file("second"));
  writer.keep("parted", { codeOfLastRevocation: code });
}
