/** `quorate backup control-plane [NAME] --out DIR`. */
import { relative } from "node:path";
import { controlPlaneFiles } from "../../jobs/backup/control-plane.ts";
import { signedLines } from "../../render/backup-text.ts";
import { exit, type Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";
import { contextOf } from "../world.ts";

export async function run(
  session: Session,
  [backup]: readonly string[],
  options: VaultOptions & { readonly out?: string },
): Promise<number> {
  const context = contextOf(session, options);
  const written = await controlPlaneFiles(context, { backup, out: options.out ?? "" });
  session.answer({ ...written });
  session.print(
    `The control plane of ${written.node} in backup ${written.backup}:`,
    ...written.files.map((path) => `  ${relative(context.cwd, path)}`),
  );
  const warnings = [
    ...written.leftOut.map((path) => `The pods also mount ${path}, which the backup does not have in full.`),
    "These files give full access to the cluster. Remove them after use.",
  ];
  for (const text of warnings) session.warn(...signedLines("!", text, session.layout));
  return exit.done;
}
