/** A vault in a folder of another machine. It needs a shell, find and coreutils there, but not root. */
import { createHash } from "node:crypto";
import { basename, dirname } from "node:path";
import type { SshVaultSpec } from "../../cluster-file/vault-url.ts";
import { temporaryName } from "../../base/files/durable-file.ts";
import { sshCommands, type VaultScript } from "./ssh-commands.ts";
import type { Chunks, VaultAdapter, VaultObject } from "./vault.ts";
import { wholeOf } from "./whole.ts";

const longestLine = 8192;
/** A whole command is one argument of the login shell, and Linux limits that to 128 KiB. */
const namesPerCommand = 250;

export function sshVault(spec: SshVaultSpec): VaultAdapter {
  const commands = sshCommands(spec);
  const at = (name: string): string => `${spec.path}/${name}`.replace(/\/$/, "");
  const ask = async (
    script: VaultScript,
    words: readonly string[],
    signal?: AbortSignal,
    input?: Chunks,
  ): Promise<string> => (await wholeOf(commands.run(script, words, signal, input), 256 << 20)).toString();
  return {
    url: spec.url,
    // sshd allows ten commands at once: the connection's own, six for the catalogue, and these of a merge.
    concurrency: 3,
    async create(name, content, signal) {
      const temporary = temporaryName(at(name));
      const folder = dirname(at(name));
      const hash = createHash("sha256");
      async function* hashed(): AsyncGenerator<Uint8Array> {
        for await (const chunk of content) {
          hash.update(chunk);
          yield chunk;
        }
      }
      try {
        await ask("upload", [temporary, folder], signal, hashed());
        const words = [temporary, at(name), hash.digest("hex"), folder, spec.path];
        const result = await ask("publish", words, signal).catch((error: unknown) => {
          signal?.throwIfAborted();
          return ask("confirm", words, signal).catch(() => Promise.reject(error));
        });
        return result === "created" ? result : "exists";
      } catch (error) {
        if (signal?.aborted !== true) await ask("remove", [temporary], signal).catch(() => undefined);
        throw error;
      }
    },
    read: (name, signal) => commands.run("read", [at(name)], signal),
    async readAll(objects, signal) {
      const bytes = objects.reduce((sum, { size }) => sum + size, 0);
      const words = [`${spec.path}/`, ...objects.map(({ name }) => name)];
      const joined = await wholeOf(commands.run("read-all", words, signal), bytes);
      return joined.length === bytes ? splitBySize(joined, objects) : new Map();
    },
    async *scan(folder, signal) {
      let rest = "";
      for await (const chunk of commands.run("scan", [at(folder)], signal)) {
        const lines = (rest + chunk.toString()).split("\n");
        rest = (lines.pop() ?? "").slice(0, longestLine);
        yield lines.flatMap((line) => objectIn(folder, line));
      }
    },
    isLocked: async () => false,
    remove: async (name, signal) => void (await ask("remove", [at(name)], signal)),
    async removeAll(names, signal, progress) {
      for (const folder of new Set(names.map((name) => dirname(at(name))))) {
        const files = names.filter((name) => dirname(at(name)) === folder).map((name) => basename(name));
        while (files.length > 0) {
          await ask("remove-all", [folder, ...files.splice(0, namesPerCommand)], signal);
          progress();
        }
      }
    },
    async sweep(folder, ageMs, signal) {
      await ask("sweep", [at(folder), String(Math.ceil(ageMs / 60_000))], signal);
    },
    close: commands.close,
  };
}

/** Objects are never replaced, so their listed sizes say where each ends. */
function splitBySize(joined: Buffer, objects: readonly VaultObject[]): Map<string, Buffer> {
  const contents = new Map<string, Buffer>();
  let start = 0;
  for (const { name, size } of objects) {
    contents.set(name, joined.subarray(start, start + size));
    start += size;
  }
  return contents;
}

/** @param line of scripts/scan.sh @throws Error for a complaint of `find` or `stat`, unless the file is gone */
function objectIn(folder: string, line: string): VaultObject[] {
  const [, size, seconds, name] = /^(\d+) (\d+) \.\/(.+)$/.exec(line) ?? [];
  if (name !== undefined) return [{ name: folder + name, size: Number(size), modifiedAt: Number(seconds) * 1000 }];
  if (/^(find|stat|sh): /.test(line) && !/\.\/.*: No such file or directory$/.test(line)) throw new Error(line);
  return [];
}
