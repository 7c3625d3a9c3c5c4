/** The arguments of a member's process, which Go's expvar publishes at its client port. */
import { within } from "../../base/time/within.ts";
import { httpGet, type GetOptions } from "./transport/http-get.ts";

/** Most of the answer is statistics of memory. */
const longest = 200_000;

export function readCommandLine(
  clientUrl: string,
  options: GetOptions,
  deadline: number,
): Promise<string[] | undefined> {
  const { tls, through } = options;
  const words = httpGet(clientUrl, "/debug/vars", { tls, through }, deadline, undefined, longest).then(wordsIn);
  return within(
    deadline,
    words.catch(() => undefined),
    undefined,
  );
}

function wordsIn(text: string): string[] | undefined {
  const { cmdline } = JSON.parse(text) as { readonly cmdline?: unknown };
  return Array.isArray(cmdline) && cmdline.every((word) => typeof word === "string") ? cmdline : undefined;
}
