/** etcdctl, with the credentials that `quorate export etcdctl` prints. */
import { join } from "node:path";
import type { Ended } from "../support/ended.ts";
import type { Transcript } from "../cases/transcript.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { runQuorate } from "./answer.ts";
import { etcdVersion, type Site } from "./site.ts";

export class Etcd {
  #variables: string | undefined;
  private readonly site: Site;
  private readonly transcript: Transcript;

  constructor(site: Site, transcript: Transcript) {
    this.site = site;
    this.transcript = transcript;
  }

  /** New ports or a new CA may have outdated the export, so a failure gets a second attempt with a new one. */
  async must(...words: string[]): Promise<string> {
    const first = await this.#run([join(etcdFolder(etcdVersion), "etcdctl"), ...words]);
    if (first.code === 0) return first.stdout;
    this.forgetExport();
    const second = await this.#run([join(etcdFolder(etcdVersion), "etcdctl"), ...words]);
    if (second.code === 0) return second.stdout;
    throw new Error(`etcdctl ${words.join(" ")} has failed: ${second.stderr}`);
  }

  forgetExport(): void {
    this.#variables = undefined;
  }

  /** The CAs that etcdctl trusts, as PEM. */
  async authorities(): Promise<string> {
    return (await this.#run(["sh", "-c", 'cat "$ETCDCTL_CACERT"'])).stdout;
  }

  async clientUrls(): Promise<string[]> {
    const { members } = JSON.parse(await this.must("member", "list", "--write-out=json")) as {
      members: { clientURLs?: string[] }[];
    };
    return members.flatMap(({ clientURLs = [] }) => clientURLs).toSorted();
  }

  async #run(argv: readonly string[]): Promise<Ended> {
    this.#variables ??= (await runQuorate(this.site, ["export", "etcdctl"], this.transcript)).output;
    return await this.site.lab.run(["sh", "-c", `${this.#variables}\nexec "$@"`, "sh", ...argv], {
      cwd: this.site.folder,
    });
  }
}
