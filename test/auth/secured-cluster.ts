/** A cluster of real etcd processes on this machine with users and roles, and clients of it. */
import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { openClient, type EtcdClient } from "../etcd-client/client.ts";
import { LocalOperator } from "../cli/quorate.ts";
import { said, type Ended } from "../support/ended.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { acceptingWeakRoles } from "../support/weak-roles.ts";

export class SecuredCluster extends LocalOperator {
  #plain = "";
  #version = "";
  /** The output of every quorate command. */
  readonly outputs: string[] = [];

  async start(version: string): Promise<void> {
    this.#version = version;
    await this.initWithoutAuth(version);
    this.#plain = readFileSync(this.#file, "utf8");
  }

  get #file(): string {
    return join(this.folder, "cluster.yaml");
  }

  get state(): string {
    return join(this.folder, ".quorate", "trial");
  }

  /** Writes the cluster file. @param change applied to the part without `auth` */
  write(auth: string, change: (text: string) => string = (text) => text): void {
    writeFileSync(this.#file, `${change(this.#plain)}\n${acceptingWeakRoles(auth)}`);
  }

  override async quorate(...args: readonly string[]): Promise<Ended> {
    const ended = await super.quorate(...args);
    this.outputs.push(said(ended));
    return ended;
  }

  /** Runs etcdctl as root, or as another user with a password or a certificate. */
  async etcdctl(as: As, ...args: readonly string[]): Promise<Ended> {
    const lines = (await this.etcdctlVariables()).split("\n");
    const variables = Object.fromEntries(
      lines.flatMap((line) => {
        const [, name, value] = /^export (\w+)=["']?(.*?)["']?$/.exec(line) ?? [];
        return name === undefined ? [] : [[name, value ?? ""]];
      }),
    ) as Record<string, string>;
    const login: Record<string, string> =
      "password" in as ? { ETCDCTL_USER: as.user, ETCDCTL_PASSWORD: as.password } : {};
    const files: Record<string, string> =
      "certificate" in as
        ? {
            ETCDCTL_CERT: join(as.certificate, `${as.user}.pem`),
            ETCDCTL_KEY: join(as.certificate, `${as.user}-key.pem`),
          }
        : {};
    return new Promise((resolve) => {
      const env = { PATH: process.env["PATH"], ...variables, ...login, ...files };
      const child = execFile(join(etcdFolder(this.#version), "etcdctl"), args, { env }, (error, stdout, stderr) =>
        resolve({ code: error === null ? 0 : (child.exitCode ?? 255), stdout, stderr }),
      );
    });
  }

  /** Whether the user can log in with this password. */
  async canLogIn(client: EtcdClient, user: string, password: string): Promise<boolean> {
    return client.auth.authenticate(user, password).then(
      () => true,
      () => false,
    );
  }

  async client(): Promise<EtcdClient> {
    const { members } = await this.json<{ members: { url: string }[] }>("health");
    const text = (name: string): string => readFileSync(join(this.state, "pki", "client", "live", name), "utf8");
    const material = { ca: text("ca.pem"), cert: text("root.pem"), key: text("root-key.pem") };
    return openClient(members[0]?.url ?? "", { tls: () => Promise.resolve(material) });
  }
}

type As =
  | { readonly user: "root" }
  | { readonly user: string; readonly password: string }
  /** certificate: a folder that `certs issue` created. */
  | { readonly user: string; readonly certificate: string };
