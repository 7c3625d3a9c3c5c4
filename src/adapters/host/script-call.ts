import { quote } from "./quote.ts";
import { scriptText, shellScript } from "./shell-script.ts";
import type { ScriptCall } from "./places/controls.ts";

/** The text to send for a script that pure code has named. */
export function textOfCall({ file, args }: ScriptCall): string {
  const words = args.map((argument) => (typeof argument === "object" ? quote(scriptText(argument.textOf)) : argument));
  return shellScript(file, words);
}
