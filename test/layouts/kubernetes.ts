/** The API servers as their users see them: through kubectl, and through a client that keeps writing. */
import { createInterface } from "node:readline";
import type { Ended } from "../support/ended.ts";
import { clients } from "../recovery/real-clients.ts";
import type { Client, Site } from "./site.ts";

export const token = "token-of-the-lab";
const collection = "/api/v1/namespaces/default/configmaps";

export interface Round {
  /** Both are milliseconds since 1970. */
  readonly began: number;
  readonly ended: number;
  /** In the order of the site's API servers. */
  readonly ready: readonly boolean[];
  /** The name of the object whose write was acknowledged. */
  readonly written?: string;
}

const urlOf = ({ host }: Client): string => `https://${host.address}:6443`;

export class Kubernetes {
  readonly rounds: Round[] = [];
  private readonly site: Site;
  private readonly caFile: string;

  constructor(site: Site, caFile: string) {
    this.site = site;
    this.caFile = caFile;
    const child = site.startScript("api-rounds.mjs", [caFile, token, ...site.apiServers.map(urlOf)]);
    createInterface({ input: child.stdout! }).on("line", (line) => this.rounds.push(JSON.parse(line) as Round));
  }

  isReadySince(server: Client, time: number): boolean {
    const last = this.rounds.at(-1);
    return last !== undefined && last.began >= time && last.ready[this.site.apiServers.indexOf(server)] === true;
  }

  /** @returns whether the write was acknowledged */
  async create(server: Client, name: string): Promise<boolean> {
    const input = JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name } });
    return (await this.#kubectl(server, ["create", "--raw", collection, "--filename=-"], input)).code === 0;
  }

  /** From the server's cache, which is what controllers get. @returns nothing if it does not answer */
  async names(server: Client): Promise<string[] | undefined> {
    const { code, stdout } = await this.#kubectl(server, ["get", "--raw", `${collection}?resourceVersion=0`]);
    if (code !== 0) return undefined;
    return (JSON.parse(stdout) as { items: { metadata: { name: string } }[] }).items.map((item) => item.metadata.name);
  }

  #kubectl(server: Client, words: readonly string[], input = ""): Promise<Ended> {
    const access = [`--server=${urlOf(server)}`, `--certificate-authority=${this.caFile}`, `--token=${token}`];
    const argv = [clients.kubectl, "--kubeconfig=/dev/null", ...access, "--request-timeout=10s", ...words];
    return this.site.lab.run(argv, { input });
  }
}
