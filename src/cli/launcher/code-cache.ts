/**
 * Keeps the code that V8 has compiled for the bundled files. V8 compiles a function at its first call, so the cache is
 * filled after a run. It holds bytecode and the constants of the source, and no value of a run.
 */
import { lstatSync, readdirSync, rmSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { Script } from "node:vm";
import { crc32 } from "node:zlib";
import { draftSuffix, readCode, writeCode, type CompiledCode } from "./code-file.js";
import { privateFolder } from "./private-folder.js";

/** Each pair of a build and a Node has a directory. */
const mostFolders = 4;
/** A file that so many kinds of run have filled has nearly all functions that are ever called. */
const mostUses = 64;
/** `.cache/quorate/compiled/BUILD`. A home directory that does not exist is not made. */
const ownLevels = 4;

interface Loaded {
  readonly source: Buffer;
  readonly script: Script;
  /** What V8 has accepted from the cache. */
  readonly cached: CompiledCode | undefined;
}

/** @returns undefined when the cache is turned off, or has no place */
export function codeCacheRoot(env: NodeJS.ProcessEnv): string | undefined {
  if (env["NODE_DISABLE_COMPILE_CACHE"] !== undefined) return undefined;
  const { XDG_CACHE_HOME: given = "" } = env;
  const caches = given.startsWith("/") ? given : ifPossible(() => join(env["HOME"] ?? homedir(), ".cache"));
  return caches?.startsWith("/") === true ? join(caches, "quorate", "compiled") : undefined;
}

export class CodeCache {
  readonly #path: string | undefined;
  /** The same, if it was there and private at the start. */
  readonly #readable: string | undefined;
  readonly #loaded = new Map<string, Loaded>();

  /** @param build bytes that differ from build to build */
  constructor(root: string | undefined, build: Buffer) {
    const name = [crc32(build).toString(16), process.versions.v8, process.version, process.arch].join("-");
    const path = root === undefined ? undefined : join(root, name);
    this.#path = path;
    this.#readable = path === undefined ? undefined : ifPossible(() => privateFolder(path));
  }

  /** @param filename for stack traces @returns a script whose value is the function of this CommonJS module */
  compile(name: string, source: Buffer, filename: string): Script {
    const folder = this.#readable;
    const cached = folder === undefined ? undefined : ifPossible(() => readCode(fileOf(folder, name), source));
    const text = `(function (exports, require, module, __filename, __dirname) {${source.toString()}\n})`;
    const script = new Script(text, { filename, ...(cached && { cachedData: cached.data }) });
    this.#loaded.set(name, { source, script, cached: script.cachedDataRejected === true ? undefined : cached });
    return script;
  }

  /** Adds what this run has compiled, unless a run of its kind has done so. The loaded files tell the kind. */
  fill(): void {
    const path = this.#path;
    const use = crc32([...this.#loaded.keys()].sort().join());
    const due = [...this.#loaded].filter(
      ([, { cached }]) => cached === undefined || (!cached.uses.includes(use) && cached.uses.length < mostUses),
    );
    if (path === undefined || due.length === 0) return;
    const folder = ifPossible(() => privateFolder(path, ownLevels));
    if (folder === undefined) return;
    ifPossible(() => removeDrafts(folder));
    ifPossible(() => removeOldBuilds(dirname(path), path));
    for (const [name, loaded] of due)
      ifPossible(() => writeCode(fileOf(folder, name), loaded.source, () => compiledCodeOf(loaded, use)));
  }
}

const fileOf = (folder: string, name: string): string => `${folder}/${name}.v8`;

function compiledCodeOf({ script, cached }: Loaded, use: number): CompiledCode {
  const data = script.createCachedData();
  // In a long run, V8 drops the functions that are no longer called.
  const fullest = cached !== undefined && cached.data.length > data.length ? cached.data : data;
  return { uses: [...(cached?.uses ?? []), use], data: fullest };
}

/** A killed run leaves one. A run that still writes its draft loses only that file. */
function removeDrafts(folder: string): void {
  for (const name of readdirSync(folder)) if (name.endsWith(draftSuffix)) rmSync(join(folder, name), { force: true });
}

function removeOldBuilds(root: string, own: string): void {
  const others = readdirSync(root)
    .map((name) => join(root, name))
    .filter((path) => path !== own)
    .map((path) => ({ path, filledAt: lstatSync(path).mtimeMs }))
    .sort((one, other) => other.filledAt - one.filledAt);
  for (const { path } of others.slice(mostFolders - 1)) rmSync(path, { recursive: true, force: true });
}

/** Whatever goes wrong with the cache may cost only time. */
function ifPossible<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
