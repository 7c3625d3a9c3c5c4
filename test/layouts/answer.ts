/** Runs a command of quorate, and reads what its JSON says about clients. */
import { once } from "node:events";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import type { Transcript } from "../cases/transcript.ts";
import type { Site } from "./site.ts";

export interface Problem {
  readonly code: string;
  readonly client?: string;
  readonly message: string;
  readonly expected?: string;
  readonly next?: string;
}

/** An event, a plan or a failure. */
export interface Document {
  readonly type?: string;
  readonly title?: string;
  readonly message?: string;
  readonly plan?: { readonly problems: readonly Problem[] };
  readonly problems?: readonly Problem[];
  readonly failure?: Problem;
}

export interface Answer {
  readonly words: readonly string[];
  /** A command that was killed, since it made no progress, has none. */
  readonly code: number | undefined;
  readonly documents: readonly Document[];
  readonly output: string;
}

/** No step takes so long in this lab unless it waits for something that will not come. */
export const standstillSeconds = 100;

function documentsIn(json: string): Document[] {
  try {
    return [JSON.parse(json) as Document];
  } catch {
    return [];
  }
}

export const problemsOf = ({ plan, problems, failure }: Document): readonly Problem[] => [
  ...(plan?.problems ?? []),
  ...(problems ?? []),
  ...(failure === undefined ? [] : [failure]),
];

function describe(document: Document): string[] {
  const { type, title, message } = document;
  const isTold = type !== "step-done" && type !== "stage-done" && type !== "step-progress";
  return [
    ...(isTold && type !== undefined ? [`${type} ${title ?? message ?? ""}`] : []),
    ...problemsOf(document).map(({ code, message: said, expected, next }) =>
      [`${code}: ${said}`, ...(expected?.split("\n") ?? []), `next: ${next ?? ""}`].join("\n        "),
    ),
  ];
}

export async function runQuorate(site: Site, words: readonly string[], transcript: Transcript): Promise<Answer> {
  transcript.note(`$ quorate ${words.join(" ")}`);
  const child = site.startQuorate(words);
  child.stdin!.end();
  const [closed, errors] = [once(child, "close"), text(child.stderr!)];
  const standstill = setTimeout(() => child.kill("SIGKILL"), standstillSeconds * 1000);
  const lines: string[] = [];
  const events: Document[] = [];
  for await (const line of createInterface({ input: child.stdout! })) {
    lines.push(line);
    for (const event of line.startsWith("{") ? documentsIn(line) : []) {
      events.push(event);
      if (event.type !== "waiting") standstill.refresh();
      for (const told of describe(event)) transcript.note(`  ${told}`);
    }
  }
  const [code] = (await closed) as [number | null];
  clearTimeout(standstill);
  const output = lines.join("\n");
  if (events.length === 0 && words.includes("--json")) transcript.note(output);
  transcript.note(`exit ${code} ${await errors}`);
  return { words, code: code ?? undefined, documents: events.length > 0 ? events : documentsIn(output), output };
}

/** For each client, what the last document that names it says. */
export function clientProblems({ documents }: Pick<Answer, "documents">): Problem[] {
  const latest = new Map<string | undefined, Problem[]>();
  for (const document of documents) {
    const problems = problemsOf(document).filter(({ code }) => code.startsWith("E_CLIENT_"));
    for (const { client } of problems)
      latest.set(
        client,
        problems.filter((problem) => problem.client === client),
      );
  }
  return [...latest.values()].flat();
}
