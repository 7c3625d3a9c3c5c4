/** The users of a life that log in with a password, and the watches that they keep open. etcdctl judges. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { until } from "../../support/until.ts";
import { usualVersion } from "../cases.ts";
import { edited, urlOf } from "../lives/cluster-file.ts";
import type { Credentials } from "../lives/site.ts";
import type { Team } from "./team.ts";

/** This user stays for the whole life. */
export const reader = "reader";

const watchedKey = "/watched";
const requestSeconds = 10;

interface Watch {
  /** Of the certificate. */
  readonly holder: string;
  printed: string;
  end(): Promise<unknown>;
}

export class Logins {
  /** The flag of etcdctl for each user. */
  readonly #flags = new Map<string, string>();
  readonly #removed: string[] = [];
  #watches: Watch[] = [];
  #values = 0;
  private readonly team: Team;

  constructor(team: Team) {
    this.team = team;
  }

  get areUsed(): boolean {
    return this.team.site.file.auth !== undefined;
  }

  /** The laptop's next `up` creates it. */
  name(user: string): void {
    const { site } = this.team;
    site.write(edited(site.file, { [`auth.users.${user}`]: { password: "generated", roles: ["root"] } }));
  }

  takePassword(user: string): void {
    const path = join(this.team.machines.laptop.ownFiles.directory, "..", "..", "..", "passwords", user);
    this.#flags.set(user, `--user=${user}:${readFileSync(path, "utf8").trim()}`);
  }

  remove(user: string): void {
    const { site } = this.team;
    site.write(edited(site.file, { [`auth.users.${user}`]: undefined }));
    this.#removed.push(user);
  }

  /** For a healthy cluster whose file was applied. */
  async wrongLogins(): Promise<string[]> {
    const { site, clients } = this.team;
    const complaints = Array.from(this.#flags, async ([user, flag]) => {
      const args = [flag, "get", watchedKey];
      const { code, stderr } = await site.etcdctl(clients.application, site.file.members, args, requestSeconds);
      if (!this.#removed.includes(user)) return code === 0 ? [] : [`${user} cannot log in: ${stderr}`];
      return stderr.includes("authentication failed") ? [] : [`the removed user ${user} is not refused: ${stderr}`];
    });
    return (await Promise.all(complaints)).flat();
  }

  /** With this certificate, and the reader's password. It has got a change when this returns. */
  async openWatch(as: Credentials): Promise<void> {
    const { site } = this.team;
    const flags = [
      `--endpoints=${site.file.members.map((member) => urlOf(member, "client")).join()}`,
      `--cacert=${join(as.directory, "ca.pem")}`,
      `--cert=${join(as.directory, `${as.name}.pem`)}`,
      `--key=${join(as.directory, `${as.name}-key.pem`)}`,
      this.#flags.get(reader)!,
    ];
    const child = site.lab.start([join(etcdFolder(usualVersion), "etcdctl"), ...flags, "watch", watchedKey]);
    const exited = once(child, "exit");
    const watch: Watch = { holder: as.name, printed: "", end: () => (child.kill("SIGKILL"), exited) };
    child.stdout?.on("data", (chunk: Buffer) => (watch.printed += chunk.toString()));
    child.stderr?.resume();
    this.#watches.push(watch);
    await until(async () => (await this.#change(), watch.printed !== ""));
  }

  /** Ends all watches. Once a new one has got a later change, that of a revoked certificate must not have it. */
  async leakingWatches(): Promise<string[]> {
    const revoked = this.#watches.filter(({ holder }) =>
      this.team.certificates.of(holder).every(({ revocation }) => revocation === "stored"),
    );
    const before = revoked.map(({ printed }) => printed);
    if (revoked.length > 0) await this.openWatch(this.team.clients.application);
    await this.endWatches();
    return revoked
      .filter(({ printed }, index) => printed !== before[index])
      .map(({ holder }) => `the open watch of the revoked ${holder} gets later changes`);
  }

  async endWatches(): Promise<void> {
    await Promise.all(this.#watches.map((watch) => watch.end()));
    this.#watches = [];
  }

  async #change(): Promise<void> {
    const { site, clients } = this.team;
    this.#values += 1;
    await site.etcdctl(clients.application, site.file.members, ["put", watchedKey, `${this.#values}`], requestSeconds);
  }
}
