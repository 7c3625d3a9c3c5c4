/** Print what a verb threw. The stack is printed only for a fault of quorate itself, or with --verbose. */
import { inspect } from "node:util";
import { QuorateError, QuorateErrors } from "../base/errors/errors.ts";
import { byHand, withoutCluster } from "../base/errors/advice.ts";
import { errorJson, errorLines } from "../render/error-text.ts";
import { exit, type Session } from "./session.ts";
import { statSync } from "node:fs";
import { dirname } from "node:path";
import { userName } from "../base/files/user-name.ts";

/** @param verb as far as the command line was understood @returns the exit code */
export function printFailure(thrown: unknown, session: Session, verb?: string): number {
  const error = known(thrown, verb);
  const code = error instanceof QuorateError ? error.code : undefined;
  session.event(errorJson(error));
  session.note(...errorLines(error, session.layout));
  if (session.verbose || code === "E_BUG") session.warn(inspect(thrown));
  return code === "E_INTERRUPTED" ? exit.interrupted : exit.trouble;
}

function known(error: unknown, verb: string | undefined): QuorateError | QuorateErrors {
  if (error instanceof QuorateError && error.code === "E_USAGE" && !error.hasOwnAdvice && verb !== undefined)
    return error.changed(error.parts, { remedies: [byHand`see ${withoutCluster("help", ...verb.split(" "))}`] });
  if (error instanceof QuorateError || error instanceof QuorateErrors) return error;
  return systemFailure(error) ?? new QuorateError("E_BUG", String(error), { cause: error });
}

/** Codes of what the operating system refuses on this machine, such as access to another user's file. */
const denied: readonly string[] = ["EACCES", "EPERM", "EROFS"];

/** @returns undefined when the error is not one of a system call */
function systemFailure(error: unknown): QuorateError | undefined {
  if (!(error instanceof Error)) return undefined;
  const { code, syscall, path }: NodeJS.ErrnoException = error;
  if (code === undefined || syscall === undefined) return undefined;
  const what = path === undefined ? syscall : `${syscall} ${path}`;
  if (!denied.includes(code)) return new QuorateError("E_SYSTEM", `${what}: ${code}`, { cause: error });
  return new QuorateError("E_PERMISSION", `the user ${userName()} may not ${what} (${code})`, {
    cause: error,
    ...(path !== undefined && { found: ownership(path) }),
  });
}

/** Owner and mode of the path, or of the nearest folder above it that this user can see. */
function ownership(path: string): string {
  for (let at = path; ; at = dirname(at)) {
    try {
      const { uid, mode } = statSync(at);
      return `${at} belongs to the user ID ${uid}, with mode ${(mode & 0o7777).toString(8).padStart(4, "0")}`;
    } catch {
      if (at === dirname(at)) return "nothing of this path can be seen";
    }
  }
}
