/** Turns a failed command or a lost shell into one error that includes the message from the host. */
import { QuorateError, type ErrorCode } from "../../../base/errors/errors.ts";
import { scriptStatus, type Command } from "./command.ts";
import type { Answer, Ending } from "../shell.ts";

/** System errors that programs report as text; scripts run in the C locale, so the text is always the same. */
const systemErrors: readonly (readonly [RegExp, ErrorCode, string])[] = [
  [/No space left on device/i, "E_NO_SPACE", "the disk is full"],
  [/Disk quota exceeded/, "E_NO_SPACE", "the disk quota is used up"],
  [/Read-only file system/, "E_READ_ONLY", "the file system is read-only"],
];

/** @param name of the host */
export function failureOf(name: string, command: Pick<Command, "intent">, answer: Answer): QuorateError {
  const words = answer.stderr.trim().slice(-4_000);
  const found = words === "" ? `exit status ${answer.status}` : words;
  const fail = (code: ErrorCode, why = lastLine(found)): QuorateError =>
    new QuorateError(code, { subject: name, text: `could not ${command.intent}: ${why}` }, { where: name, found });
  const { digestMismatch, inTheWay, link, denied, cannotDrill } = scriptStatus;
  if (answer.status === digestMismatch) return fail("E_HOST_DIGEST", "the content arrived changed or incomplete");
  if (answer.status === inTheWay) return fail("E_HOST_IN_THE_WAY");
  if (answer.status === link) return fail("E_HOST_LINK");
  if (answer.status === cannotDrill) return fail("E_DRILL_PLACE");
  for (const [text, code, meaning] of systemErrors) if (text.test(words)) return fail(code, meaning);
  return fail(answer.status === denied ? "E_PERMISSION" : "E_HOST_COMMAND");
}

const lastLine = (text: string): string => text.split("\n").at(-1) ?? "";

const endings: Partial<Record<Ending["reason"], readonly [ErrorCode, string]>> = {
  silence: ["E_HOST_SILENT", "a command printed nothing and did not end before its timeout; the connection was closed"],
  endless: ["E_HOST_SILENT", "a command kept printing and did not end in time; the connection was closed"],
  output: ["E_HOST_OUTPUT", "the host's answer is too large or malformed"],
  closed: ["E_HOST_LOST", "the connection was already closed"],
};
const lost = ["E_HOST_LOST", "the connection was lost before the host had answered"] as const;

/** The error for a shell, on any host, that ended after it had started or was closed. */
export function lostShell(name: string, ending: Ending): QuorateError {
  const details = { where: name, ...(ending.stderr === "" ? {} : { found: ending.stderr }), cause: ending.cause };
  const [code, message] = endings[ending.reason] ?? lost;
  return new QuorateError(code, { subject: name, text: message }, details);
}
