/** `quorate certs export --out FOLDER`. */
import { resolve } from "node:path";
import { exportCfsslNames } from "../../adapters/pki/export-files.js";
import type { SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { inWorld } from "../world.js";

interface ExportOptions extends SecretOptions {
  readonly out?: string;
}

export async function run(session: Session, _: readonly string[], options: ExportOptions): Promise<number> {
  const { out = "" } = options;
  return inWorld(session, options, async (spec, world) => {
    const members = spec.members.map(({ name }) => name);
    const files = await exportCfsslNames(world.authority, members, resolve(session.terminal.cwd, out));
    session.answer({ files });
    session.print(...files);
    return exit.done;
  });
}
