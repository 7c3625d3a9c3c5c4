/** The list of etcd's exits, and the lines that each leaves in a log. */
import { readFileSync } from "node:fs";
import { jsonLine } from "./reading.ts";

export interface Exit {
  readonly file: string;
  readonly versions: readonly string[];
  /** A level; "go" for Go's own panic; "stderr"; or the message of the line that has it as its error. */
  readonly form: string;
  /** With a value in the place of each of Go's verbs. */
  readonly message: string;
  readonly fields: Readonly<Record<string, string | number>>;
}

const filled = (format: string): string =>
  format.replaceAll(/%[+#\d.]*([a-zA-Z])/g, (_, verb: string) =>
    "dx".includes(verb) ? "7" : verb === "q" ? '"v"' : "v",
  );

const fieldOf = (name: string, index: number): [string, string | number] =>
  name.endsWith("#") ? [name.slice(0, -1), 4100 + index] : [name, `value-${index}`];

export const everyExit: readonly Exit[] = readFileSync(new URL("exits.tsv", import.meta.url), "utf8")
  .split("\n")
  .filter((row) => row !== "" && !row.startsWith("#"))
  .map((row): Exit => {
    const [file = "", versions = "", form = "", format = "", names = ""] = row.split("\t");
    const fields = Object.fromEntries(names === "" ? [] : names.split(",").map(fieldOf));
    return { file, versions: versions.split(" "), form, message: filled(format), fields };
  });

const starting = jsonLine(0, "info", "starting an etcd server", { name: "a" });
const exited = "Mar 14 09:00:06 a systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE";
const stack = "\n\ngoroutine 1 [running]:\nmain.main()";

function lastLinesOf({ form, message, fields }: Exit): string {
  if (form === "go") return `panic: ${message}${stack}`;
  if (form === "stderr") return `${message}\n${exited}`;
  if (form === "failed to verify flags") return jsonLine(5, "warn", form, { error: message });
  if (form === "discovery failed") return jsonLine(5, "fatal", form, { error: message });
  const line = jsonLine(5, form, message, fields);
  if (form === "panic") return `${line}\npanic: ${message}${stack}`;
  return form === "fatal" ? line : `${line}\n${exited}`;
}

export const logOf = (exit: Exit): string => `${starting}\n${lastLinesOf(exit)}`;
