/** Runs quorate as a shell does, with the same Node as the bench. */
import { dirname } from "node:path";
import { type Timed, execute } from "../test/lab/execute.ts";
import { main } from "./measured-build.ts";
import { options } from "./options.ts";

/** Runs `quorate ARGS` in a folder. @throws Error when it fails */
export async function quorate(folder: string, ...args: readonly string[]): Promise<Timed> {
  const env = { PATH: `${dirname(process.execPath)}:${process.env["PATH"] ?? ""}` };
  // The bundle of a release is not executable.
  const command = options.release === undefined ? [main] : [process.execPath, main];
  const ended = await execute([...command, ...args], { cwd: folder, env });
  if (ended.code !== 0)
    throw new Error(`quorate ${args.join(" ")} ended with ${ended.code}\n${ended.stdout}${ended.stderr}`);
  return ended;
}
