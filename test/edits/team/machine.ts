/** One machine of the team: its hostname, its directory with the records, and the commands that run there. */
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { Complaint } from "../../cases/kind.ts";
import type { Transcript } from "../../cases/transcript.ts";
import { answerOf, reasonOf, reportsIn, textOf, type Answer, type Document } from "../lives/answer.ts";
import { clusterName } from "../lives/cluster-file.ts";
import { limitSeconds } from "../lives/commands.ts";
import type { Credentials, Site } from "../lives/site.ts";
import type { Certificate } from "./certificates.ts";
import type { Actor } from "./life.ts";

/** No hostname has the name of a person in it, so the log cannot pass one off as the other. */
const hostnames: Readonly<Record<Actor, string>> = {
  laptop: "desk-one",
  "laptop-2": "desk-two",
  ci: "runner",
  backup: "storage",
};

/** An export, and the file with the age identity that opens it. */
export interface Secret {
  readonly file: string;
  readonly identity: string;
}

export class Machine {
  readonly hostname: string;
  /** That of its records. A machine without one has not joined yet. */
  certificate: Certificate | undefined;
  /** The person was revoked, and has had no export since. */
  isRevoked = false;
  #secret: Secret | undefined;
  readonly #directory: string;
  private readonly site: Site;
  private readonly transcript: Transcript;
  readonly actor: Actor;
  readonly hasCaKey: boolean;
  private readonly remembersFile: boolean;

  constructor(site: Site, transcript: Transcript, actor: Actor, hasCaKey: boolean, remembersFile: boolean) {
    this.site = site;
    this.transcript = transcript;
    this.actor = actor;
    this.hasCaKey = hasCaKey;
    this.remembersFile = remembersFile;
    this.hostname = hostnames[actor];
    this.#directory = join(site.lab.folder, "machines", actor);
    mkdirSync(this.#directory, { recursive: true });
  }

  get ownFiles(): Credentials {
    return { name: "root", directory: join(this.#directory, ".quorate", clusterName, "pki", "client", "live") };
  }

  /** Pulls the cluster file, and runs the command. */
  run(words: readonly string[], onEvent?: (event: Document) => void): Promise<Answer> {
    return this.#runIn(this.#directory, words, onEvent);
  }

  /** Runs the command with this text, and not with the file that the others pull. */
  runWithoutPull(text: string, words: readonly string[]): Promise<Answer> {
    return this.#runIn(this.#directory, words, undefined, text);
  }

  /** Runs the command on a copy of the records, so that the judge's questions bring no cache up to date. */
  look(words: readonly string[]): Promise<Answer> {
    const copy = `${this.#directory}-copy`;
    rmSync(copy, { recursive: true, force: true });
    cpSync(this.#directory, copy, { recursive: true, verbatimSymlinks: true });
    return this.#runIn(copy, words);
  }

  async receive(secret: Secret): Promise<void> {
    this.#secret = secret;
    this.isRevoked = false;
    await (this.actor === "ci" ? this.endJob() : this.#import(secret, this.certificate ? ["--replace"] : []));
  }

  /** The runner is thrown away. The next one has nothing but the secret. */
  async endJob(): Promise<void> {
    if (this.actor !== "ci" || this.#secret === undefined) return;
    rmSync(this.#directory, { recursive: true });
    mkdirSync(this.#directory);
    await this.#import(this.#secret, []);
  }

  async #import({ file, identity }: Secret, flags: readonly string[]): Promise<void> {
    const answer = await this.run(["state", "import", file, "--identity", identity, ...flags]);
    if (answer.code !== 0) throw new Complaint(`${this.actor} cannot import its export: ${reasonOf(answer)}`);
  }

  async #runIn(
    directory: string,
    words: readonly string[],
    onEvent?: (event: Document) => void,
    text?: string,
  ): Promise<Answer> {
    const { site, transcript, actor } = this;
    writeFileSync(join(directory, "cluster.yaml"), text ?? stringify(site.file));
    // A pulled file has every earlier change, as the newest commit of a pipeline has.
    const isDated = text === undefined && this.remembersFile && ["up", "plan"].includes(words[0]!);
    const dated = isDated ? ["--file-time", new Date().toISOString()] : [];
    const ownTranscript = {
      directory: transcript.directory,
      seconds: transcript.seconds,
      note: (text: string) => transcript.note(`${actor}${text}`),
    };
    ownTranscript.note(`$ quorate ${shown(words)}`);
    const child = site.startIn(directory, [...words, ...dated, "--json"], this.hostname);
    const limit = setTimeout(() => child.kill("SIGKILL"), limitSeconds * 1000);
    const answer = await answerOf(child, [...words, `# on ${actor}`], ownTranscript, (event) =>
      onEvent?.(event),
    ).finally(() => clearTimeout(limit));
    if (answer.code === undefined) throw new Complaint(`\`${shown(words)}\` on ${actor} does not end`);
    const bug = answer.documents.flatMap(reportsIn).find(({ code }) => code === "E_BUG");
    if (bug !== undefined) throw new Complaint(`\`${shown(words)}\` on ${actor} reports ${textOf(bug)}`);
    return { ...answer, words };
  }
}

const isNoise = (word = ""): boolean => ["--out", "--recipient", "--identity"].includes(word);

/** A command without its paths, keys and consent. */
export const shown = (words: readonly string[]): string =>
  words.filter((word, at) => !isNoise(word) && !isNoise(words[at - 1]) && !/^(\/|--yes$)/.test(word)).join(" ");
