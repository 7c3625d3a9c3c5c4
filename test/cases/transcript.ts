/** The directory of a case, with all that quorate has printed and the judge has found. */
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

export class Transcript {
  readonly path: string;
  readonly #began = performance.now();
  readonly directory: string;

  constructor(directory: string) {
    this.directory = directory;
    this.path = join(directory, "transcript.txt");
    rmSync(directory, { recursive: true, force: true });
    mkdirSync(directory, { recursive: true });
    writeFileSync(this.path, "");
  }

  get seconds(): number {
    return Math.round((performance.now() - this.#began) / 1000);
  }

  note(text: string): void {
    appendFileSync(this.path, `[${this.seconds} s] ${text}\n`);
  }

  /** Adds what another process has noted, if that has got so far. */
  include(path: string): void {
    if (existsSync(path)) appendFileSync(this.path, readFileSync(path));
  }
}
