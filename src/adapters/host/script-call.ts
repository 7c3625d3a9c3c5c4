import { quote } from "./quote.js";
import { scriptText, shellScript } from "./shell-script.js";
import type { ScriptCall } from "./places/controls.js";

/** The text to send for a script that pure code has named. */
export function textOfCall({ file, args }: ScriptCall): string {
  const words = args.map((argument) => (typeof argument === "object" ? quote(scriptText(argument.textOf)) : argument));
  return shellScript(file, words);
}
