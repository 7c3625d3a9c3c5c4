/** Interactive questions. Called only when the terminal is interactive. */
import { Writable } from "node:stream";
import { QuorateError } from "../base/errors/errors.ts";
import { byHand, joined, repeating } from "../base/errors/advice.ts";
import type { Session } from "./session.ts";

export type Ask = (question: string) => Promise<string>;

/** Ask one question. @returns the typed line @throws QuorateError E_INTERRUPTED at Ctrl-C or the end of input */
export const ask = (session: Session, question: string, options: { hidden?: boolean } = {}): Promise<string> =>
  withQuestions(session, (put) => put(question), options);

/**
 * Ask several questions in a row, so that lines typed or pasted ahead answer the next ones. After that, the terminal is
 * as it was, and Ctrl-C has its usual meaning.
 */
export async function withQuestions<T>(
  { terminal, put, hold }: Session,
  work: (ask: Ask) => Promise<T>,
  { hidden = false } = {},
): Promise<T> {
  const { createInterface } = await import("node:readline");
  hold(true);
  const nowhere = new Writable({ write: (_chunk, _encoding, done) => done() });
  const lines = createInterface({
    input: terminal.in,
    output: hidden ? nowhere : terminal.err,
    terminal: hidden || terminal.interactive,
  });
  const typed: string[] = [];
  let waiting: { resolve: (line: string) => void; reject: (error: QuorateError) => void } | undefined;
  let ended = false;
  lines.on("line", (line) => {
    if (waiting === undefined) typed.push(line);
    else waiting.resolve(line);
    waiting = undefined;
  });
  const stop = (): void => {
    ended = true;
    waiting?.reject(stopped());
  };
  lines.once("SIGINT", stop);
  lines.once("close", stop);
  try {
    return await work(async (question) => {
      put(question);
      const ahead = typed.shift();
      const answer =
        ahead ??
        (await new Promise<string>((resolve, reject) => (ended ? reject(stopped()) : (waiting = { resolve, reject }))));
      if (hidden) put("\n");
      return answer;
    });
  } finally {
    lines.close();
    hold(false);
  }
}

const stopped = (): QuorateError => new QuorateError("E_INTERRUPTED", "stopped at a question; nothing was changed");

/** @throws QuorateError E_NOT_CONFIRMED unless the operator answers yes, or has passed `--yes` */
export async function demandConsent(
  session: Session,
  question: string,
  { yes = false, preview }: { readonly yes?: boolean | undefined; readonly preview?: string | undefined } = {},
): Promise<void> {
  if (yes) return;
  if (!session.terminal.interactive || session.json) {
    const printed = session.json ? "what it prints without --json" : "the output above";
    const check = byHand`check ${preview === undefined ? printed : `\`${preview}\``}`;
    const remedies = [check, joined(", then ", repeating`run the same command again with --yes`)];
    throw new QuorateError("E_NOT_CONFIRMED", "there is no terminal to ask at; nothing was changed", { remedies });
  }
  if (/^\s*y(es)?\s*$/i.test(await ask(session, `${question} [y/N] `))) return;
  throw new QuorateError("E_NOT_CONFIRMED", "nothing was changed");
}
