/** A vault in a folder of another machine. It needs a shell, find and coreutils there, but not root. */
import { createHash } from "node:crypto";
import { dirname } from "node:path";
import type { SshVaultSpec } from "../cluster-file/vault-url.js";
import { temporaryName } from "../files/durable-file.js";
import { sshCommands } from "./ssh-commands.js";
import type { Chunks, Vault } from "./vault.js";
import { wholeOf } from "./whole.js";

/** Ends the script when the folder $1 is certainly absent: its nearest existing parent can be searched. */
const enter = [
  `p=$1; until [ -e "$p" ] || [ -L "$p" ]; do p=$(dirname "$p"); done`,
  `cd "$p" || exit; [ "$p" = "$1" ] || exit 0`,
].join("; ");
const remove = `rm -f "$1" && { rmdir "$(dirname "$1")" 2>/dev/null; true; }`;
/** A cut connection looks like the end of the input, so a second command checks the upload and gives it its name. */
const publish = [
  `[ "$(sha256sum <"$1")" = "$3  -" ] || { echo the upload differs from what was sent >&2; exit 1; }`,
  `sync "$1" || exit`,
  `if ln -T "$1" "$2"; then r=created; elif [ -e "$2" ]; then r=exists; else exit 1; fi`,
  `rm -f "$1" && sync "$4" "$4/.." "$5" && printf $r`,
].join("; ");

export function sshVault(spec: SshVaultSpec): Vault {
  const commands = sshCommands(spec);
  const at = (name: string): string => `${spec.path}/${name}`.replace(/\/$/, "");
  const ask = async (script: string, words: readonly string[], signal?: AbortSignal, input?: Chunks): Promise<string> =>
    (await wholeOf(commands.run(script, words, signal, input), 256 << 20)).toString();
  return {
    url: spec.url,
    async create(name, content, signal) {
      const [temporary, folder, hash] = [temporaryName(at(name)), dirname(at(name)), createHash("sha256")];
      async function* hashed(): AsyncGenerator<Uint8Array> {
        for await (const chunk of content) {
          hash.update(chunk);
          yield chunk;
        }
      }
      try {
        await ask(`mkdir -p "$2" && cat >"$1"`, [temporary, folder], signal, hashed());
        const result = await ask(publish, [temporary, at(name), hash.digest("hex"), folder, spec.path], signal);
        return result === "created" ? result : "exists";
      } catch (error) {
        if (signal?.aborted !== true) await ask(remove, [temporary], signal).catch(() => undefined);
        throw error;
      }
    },
    read: (name, signal) => commands.run(`exec cat "$1"`, [at(name)], signal),
    async list(folder, signal) {
      const script = `${enter}; find . -type f -name "[0-9A-Za-z_]*" -exec stat -c "%s %Y %n" {} +`;
      const lines = (await ask(script, [at(folder)], signal)).matchAll(/^(\d+) (\d+) \.\/(.+)$/gm);
      return [...lines].map(([, size, seconds, name]) => {
        return { name: `${folder}${name}`, size: Number(size), modifiedAt: Number(seconds) * 1000 };
      });
    },
    isLocked: async () => false,
    remove: async (name, signal) => void (await ask(remove, [at(name)], signal)),
    async sweep(folder, ageMs, signal) {
      const old = ageMs === 0 ? "" : `-mmin +${Math.ceil(ageMs / 60_000)}`;
      const find = `find . -type f -name ".*.${"[0-9a-f]".repeat(12)}" ${old} -exec rm -f {} +`;
      await ask(`${enter}; ${find} && { rmdir "$1" 2>/dev/null; true; }`, [at(folder)], signal);
    },
    close: commands.close,
  };
}
