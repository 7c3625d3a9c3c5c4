/** Builds the cluster, and starts the clients as their owner has set them up. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { must } from "../lab/execute.ts";
import { busyboxImage, imageLoader } from "../lab/images.ts";
import type { Transcript } from "../cases/transcript.ts";
import { testAuthority } from "../support/test-certificates.ts";
import { runQuorate } from "./answer.ts";
import type { Etcd } from "./etcd.ts";
import { Kubernetes, token } from "./kubernetes.ts";
import { apiServerDirectory, certificateDirectory, controllerFiles, nodeFiles } from "./owners-files.ts";
import type { Client, Site } from "./site.ts";

/** The owner signs with the CA's key, as the guides do, so quorate has no record of the certificate. */
async function giveCertificate(site: Site, { host, program, layout }: Client): Promise<void> {
  const records = join(site.folder, ".quorate");
  const found = readdirSync(records, { recursive: true, encoding: "utf8" }).find(
    (path) => basename(path) === "ca-key.pem",
  );
  if (found === undefined) throw new Error("the records have no ca-key.pem");
  const [caKey, ca] = [join(records, found), join(records, dirname(found), "ca.pem")];
  const key = await must(["openssl", "genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:prime256v1"]);
  const directory = certificateDirectory[program];
  const keyFile = `${directory}/etcd-client-key.pem`;
  site.install(host, { [keyFile]: key });
  const certificate = await must([
    ...["openssl", "req", "-x509", "-CA", ca, "-CAkey", caKey, "-key", join(host.root, keyFile), "-days", "300"],
    ...["-subj", `/CN=${program}`, "-addext", "basicConstraints=CA:FALSE", "-addext", "extendedKeyUsage=clientAuth"],
  ]);
  site.install(host, {
    [`${directory}/ca.pem`]: readFileSync(ca, "utf8"),
    [`${directory}/etcd-client.pem`]: certificate,
  });
  await host.must(`chown ${layout.user} ${keyFile} && chmod 600 ${keyFile}`);
}

/** @returns the file of the CA of the API servers' own certificate */
function installFiles(site: Site): string {
  const authority = testAuthority(site.folder, "kubernetes-ca");
  const pair = authority.issue("api-server", [
    "IP:127.0.0.1",
    ...site.apiServers.map(({ host }) => `IP:${host.address}`),
  ]);
  for (const { host, definition } of site.clients) site.install(host, definition.files);
  for (const { host } of site.apiServers)
    site.install(host, {
      [`${apiServerDirectory}/api-server.crt`]: pair.cert,
      [`${apiServerDirectory}/api-server.key`]: pair.key,
      [`${apiServerDirectory}/tokens.csv`]: `${token},admin,1,system:masters\n`,
      ...controllerFiles(site.layout),
    });
  site.install(site.node, nodeFiles(site.layout));
  return authority.caFile;
}

async function startNode({ node, layout }: Site): Promise<void> {
  await node.must("systemctl enable --now flanneld && systemctl start docker kubelet");
  if (!layout.hasContainer) return;
  await imageLoader(node, "docker load")(busyboxImage);
  await node.must(`docker run --detach --init --network none --name pod ${busyboxImage.name} sleep 100000`);
}

export async function setUp(site: Site, etcd: Etcd, transcript: Transcript): Promise<Kubernetes> {
  const caFile = installFiles(site);
  await site.boot();
  const delivered = site.clients.filter(({ layout }) => layout.form === "delivered");
  site.writeClusterFile(delivered);
  const { code } = await runQuorate(site, ["up", "--yes", "--json"], transcript);
  if (code !== 0) throw new Error(`the first up has ended with ${code}`);
  site.startBalancers();
  for (const client of site.clients) if (!delivered.includes(client)) await giveCertificate(site, client);
  await etcd.must("put", `${site.layout.prefix}/config`, '{"Network":"172.30.0.0/16"}');
  const start = "systemctl enable --now kube-apiserver && systemctl start kube-controller-manager";
  await Promise.all([...site.apiServers.map(({ host }) => host.must(start)), startNode(site)]);
  return new Kubernetes(site, caFile);
}
