/** kube-apiserver and Patroni's etcd client, which scripts/test-clients.mjs installs. */
import { spawn } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { openSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";
import { clients, hasClients } from "../../scripts/test-clients.mjs";
import { freePorts } from "../support/free-ports.ts";
import { testAuthority } from "../support/test-certificates.ts";

export { clients };

/** It comes with kube-apiserver. */
export const kubeletProgram: string = join(clients.apiServer, "..", "kubelet");

export interface Etcd {
  readonly endpoints: readonly string[];
  readonly files: Readonly<Record<"ca" | "cert" | "key", string>>;
}

export function needClients(): void {
  if (!hasClients()) throw new Error("this test needs kube-apiserver and Patroni: `node scripts/test-clients.mjs`");
}

/** @returns a function that sends a request, and gives its status and body; status 0 when there is no answer */
export async function startApiServer(folder: string, etcd: Etcd) {
  const { child, send } = await launchApiServer(folder, etcd);
  onTestFinished(() => void child.kill("SIGKILL"));
  return send;
}

/** The caller ends the process. */
export async function launchApiServer(folder: string, { endpoints, files }: Etcd, more: Record<string, string> = {}) {
  const [port] = await freePorts(1);
  const token = randomUUID();
  const authority = testAuthority(folder);
  const pair = authority.issue("api-server");
  const accountKey = generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey;
  writeFileSync(join(folder, "accounts.key"), accountKey.export({ type: "sec1", format: "pem" }));
  writeFileSync(join(folder, "tokens.csv"), `${token},admin,1,system:masters\n`);
  const flags = {
    "etcd-servers": endpoints.join(","),
    "etcd-cafile": files.ca,
    "etcd-certfile": files.cert,
    "etcd-keyfile": files.key,
    "etcd-compaction-interval": "0",
    "bind-address": "127.0.0.1",
    "advertise-address": "127.0.0.1",
    "endpoint-reconciler-type": "none",
    "secure-port": port,
    "tls-cert-file": pair.certFile,
    "tls-private-key-file": pair.keyFile,
    "token-auth-file": "tokens.csv",
    "service-account-key-file": "accounts.key",
    "service-account-signing-key-file": "accounts.key",
    "service-account-issuer": "trial",
    ...more,
  };
  const log = openSync(join(folder, "api-server.log"), "a");
  const argv = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  const child = spawn(clients.apiServer, argv, { cwd: folder, env: {}, stdio: ["ignore", log, log] });
  const send = (path: string, body?: object, method = body === undefined ? "GET" : "POST") =>
    new Promise<{ status: number; body: string }>((resolve, reject) => {
      if (child.exitCode !== null) reject(new Error(`kube-apiserver has ended with ${child.exitCode}`));
      const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
      const options = { method, headers, ca: authority.ca };
      request(`https://127.0.0.1:${port}${path}`, options, (answer) =>
        resolve(text(answer).then((all) => ({ status: answer.statusCode ?? 0, body: all }))),
      )
        .on("error", () => resolve({ status: 0, body: "" }))
        .end(JSON.stringify(body));
    });
  return { child, send, url: `https://127.0.0.1:${port}`, token, caFile: authority.caFile };
}

/** @returns a function that has Patroni write a text, and gives what it reads back */
export function startPatroni(folder: string, { endpoints, files }: Etcd) {
  const hosts = endpoints.map((url) => new URL(url).host);
  const settings = { hosts, protocol: "https", cacert: files.ca, cert: files.cert, key: files.key };
  const program = fileURLToPath(new URL("patroni-client.py", import.meta.url));
  const log = openSync(join(folder, "patroni.log"), "a");
  const child = spawn(clients.python, [program, JSON.stringify(settings)], { env: {}, stdio: ["pipe", "pipe", log] });
  onTestFinished(() => void child.kill("SIGKILL"));
  const answers = createInterface(child.stdout!)[Symbol.asyncIterator]();
  return async (written: string) => {
    child.stdin!.write(`${written}\n`);
    const { done, value } = await answers.next();
    if (done === true) throw new Error("Patroni's client has ended");
    return value;
  };
}
