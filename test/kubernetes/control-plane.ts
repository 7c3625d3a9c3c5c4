/** A real kube-apiserver and kube-controller-manager on a real etcd, on loopback. There are no nodes. */
import { spawn, type ChildProcess } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, openSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { clients, launchApiServer } from "../recovery/real-clients.ts";
import { realEtcd } from "../support/real-etcd.ts";

export type ControlPlane = Awaited<ReturnType<typeof startControlPlane>>;

/** Like `until`, for a condition that costs the API server a request. */
export async function eventually(condition: () => Promise<boolean>, timeoutMs = 180_000): Promise<void> {
  const end = performance.now() + timeoutMs;
  while (!(await condition())) {
    if (performance.now() > end) throw new Error(`not true within ${timeoutMs} ms: ${condition}`);
    await sleep(500);
  }
}

/** @param encrypted the resources that are stored encrypted, with the key `first` */
export async function startControlPlane(encrypted: readonly string[]) {
  const etcd = await realEtcd({ version: "3.5.30" });
  const folder = join(etcd.folder, "kubernetes");
  mkdirSync(folder);
  const write = (name: string, value: object): string => {
    writeFileSync(join(folder, name), JSON.stringify(value));
    return join(folder, name);
  };
  const endpoints = etcd.members.map(({ clientUrl }) => clientUrl);
  const files = { ca: etcd.authority!.caFile, cert: etcd.client!.certFile, key: etcd.client!.keyFile };
  const providers = [{ aescbc: { keys: [{ name: "first", secret: randomBytes(32).toString("base64") }] } }];
  const server = await launchApiServer(
    folder,
    { endpoints, files },
    {
      "service-cluster-ip-range": "10.96.0.0/16",
      "encryption-provider-config": write("encryption.json", {
        apiVersion: "apiserver.config.k8s.io/v1",
        kind: "EncryptionConfiguration",
        resources: [{ resources: encrypted, providers }],
      }),
    },
  );
  const children: ChildProcess[] = [server.child];
  const kubeconfig = write("kubeconfig", {
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name: "trial", cluster: { server: server.url, "certificate-authority": server.caFile } }],
    users: [{ name: "admin", user: { token: server.token } }],
    contexts: [{ name: "trial", context: { cluster: "trial", user: "admin" } }],
    "current-context": "trial",
  });
  const remove = async (): Promise<void> => {
    for (const child of children) child.kill("SIGKILL");
    await etcd.remove();
  };
  await eventually(async () => (await server.send("/readyz")).status === 200).catch(async (error: unknown) => {
    await remove();
    throw error;
  });
  return {
    etcd,
    folder,
    send: server.send,
    server,
    remove,
    /** quorate's flags for this etcd. */
    connection: `--endpoints ${endpoints.join(",")} --cacert ${files.ca} --cert ${files.cert} --key ${files.key}`,
    startControllers(): void {
      const log = openSync(join(folder, "controllers.log"), "a");
      const flags = [`--kubeconfig=${kubeconfig}`, "--leader-elect=false", "--secure-port=0", "--kube-api-qps=200"];
      flags.push(`--service-account-private-key-file=${join(folder, "accounts.key")}`);
      const more = [`--root-ca-file=${server.caFile}`, `--flex-volume-plugin-dir=${join(folder, "plugins")}`];
      children.push(spawn(clients.controllerManager, [...flags, ...more], { env: {}, stdio: ["ignore", log, log] }));
    },
    signalControllers(signal: NodeJS.Signals): void {
      for (const child of children.slice(1)) child.kill(signal);
    },
    /** @returns what it printed @throws Error when it fails */
    async kubectl(line: string, input = ""): Promise<string> {
      const child = spawn(clients.kubectl, line.split(" "), { env: { HOME: folder, KUBECONFIG: kubeconfig } });
      child.stdin.end(input);
      const ended = new Promise((resolve) => child.on("close", resolve));
      const [out, err, code] = await Promise.all([text(child.stdout), text(child.stderr), ended]);
      if (code !== 0) throw new Error(`kubectl ${line}: ${err}`);
      return out;
    },
  };
}
